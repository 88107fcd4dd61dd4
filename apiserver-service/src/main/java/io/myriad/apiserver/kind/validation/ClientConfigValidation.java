package io.myriad.apiserver.kind.validation;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.value.Url;

/** Validates the {@code clientConfig} of admission and conversion webhooks. */
public final class ClientConfigValidation {
    private static final String FORM = "; desired format: https://host[/path]";

    private ClientConfigValidation() {}

    /** @param at the field path of the configuration, for errors */
    public static List<FieldError> check(String at, JsonNode client) {
        boolean url = client.hasNonNull("url");
        if (url == client.hasNonNull("service")) {
            return List.of(FieldError.required(at, "exactly one of url or service is required"));
        }
        return url
                ? url(at + ".url", client.path("url").stringValue(""))
                : service(at + ".service", client.path("service"));
    }

    /** Whether the {@code caBundle} is empty or contains a certificate. */
    public static boolean isBundle(JsonNode client) {
        String bundle = client.path("caBundle").asString("");
        return bundle.isEmpty() || Certificates.hasSome(bundle);
    }

    private static List<FieldError> url(String at, String text) {
        Url url = Url.parse(text);
        if (url == null) {
            return List.of(FieldError.required(at, "url must be a valid URL: " + text + FORM));
        }
        List<FieldError> errors = new ArrayList<>();
        if (!url.scheme().equals("https")) {
            errors.add(FieldError.invalid(at, url.scheme(), "'https' is the only allowed URL scheme" + FORM));
        }
        if (url.host().isEmpty()) {
            errors.add(FieldError.invalid(at, "", "host must be specified" + FORM));
        }
        if (url.user() != null) {
            errors.add(FieldError.invalid(at, url.user(), "user information is not permitted in the URL"));
        }
        if (!url.fragment().isEmpty()) {
            errors.add(FieldError.invalid(at, url.fragment(), "fragments are not permitted in the URL"));
        }
        if (!url.query().isEmpty()) {
            errors.add(FieldError.invalid(at, url.query(), "query parameters are not permitted in the URL"));
        }
        return errors;
    }

    private static List<FieldError> service(String at, JsonNode service) {
        List<FieldError> errors = new ArrayList<>();
        // Upstream swaps the paths of name and namespace in these errors.
        if (service.path("namespace").stringValue("").isEmpty()) {
            errors.add(FieldError.required(at + ".name", ""));
        }
        if (service.path("name").stringValue("").isEmpty()) {
            errors.add(FieldError.required(at + ".namespace", ""));
        }
        long port = service.path("port").longValue(443);
        Names.portNumber(port).forEach(
                problem -> errors.add(FieldError.invalid(at + ".port", port, "port is not valid: " + problem)));
        path(service.path("path").stringValue("")).forEach(problem -> errors.add(
                FieldError.invalid(at + ".path", service.path("path").stringValue(""), problem)));
        return errors;
    }

    private static List<String> path(String path) {
        if (path.isEmpty() || path.equals("/")) {
            return List.of();
        }
        List<String> problems = new ArrayList<>();
        if (!path.startsWith("/")) {
            problems.add("must start with a '/'");
        }
        String[] segments = path.substring(1, path.endsWith("/") ? Math.max(1, path.length() - 1) : path.length())
                .split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String place = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                problems.add(place + " may not be empty");
            } else {
                Names.dns1123Subdomain(segments[i]).forEach(problem -> problems.add(place + ": " + problem));
            }
        }
        return problems;
    }
}
