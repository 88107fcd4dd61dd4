package io.myriad.scheduler.config;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Names;
import io.myriad.files.TextFile;

/** Reads the extenders of a configuration. */
final class ExtendersReader {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final ValidationErrors findings;
    private final Set<String> managed = new HashSet<>();
    /** The managed resources with {@code ignoredByScheduler}. */
    final Set<String> ignored = new HashSet<>();

    ExtendersReader(ValidationErrors findings) {
        this.findings = findings;
    }

    /** Returns the extenders in call order, with ignorable ones last. */
    List<ExtenderSettings> read(JsonNode list) {
        List<ExtenderSettings> extenders = new ArrayList<>();
        for (JsonNode given : list) {
            extenders.add(extender(given, "extenders[" + extenders.size() + "]"));
        }
        long binders = extenders.stream().filter(extender -> !extender.bind().isEmpty()).count();
        findings.require(binders <= 1, FieldError.invalid("extenders",
                "found " + binders + " extenders implementing bind", "only one extender can implement bind"));
        extenders.sort(Comparator.comparing(ExtenderSettings::ignorable));
        return extenders;
    }

    private ExtenderSettings extender(JsonNode given, String at) {
        String prioritize = given.path("prioritizeVerb").asString("");
        long weight = given.path("weight").asLong(0);
        findings.require(prioritize.isEmpty() || weight > 0,
                FieldError.invalid(at + ".weight", weight, "must have a positive weight applied to it"));
        Set<String> resources = new HashSet<>();
        for (JsonNode resource : given.path("managedResources")) {
            String where = at + ".managedResources[" + resources.size() + "].name";
            String name = resource.path("name").asString("");
            Names.qualifiedName(name).forEach(wrong -> findings.add(FieldError.invalid(where, name, wrong)));
            findings.require(name.contains("/") && !name.contains("kubernetes.io/"),
                    FieldError.invalid(where, name, "is an invalid extended resource name"));
            findings.require(managed.add(name),
                    FieldError.invalid(where, name, "duplicate extender managed resource name"));
            resources.add(name);
            if (resource.path("ignoredByScheduler").asBoolean(false)) {
                ignored.add(name);
            }
        }
        Duration timeout = Duration.ofNanos(GoDuration.parse(given.path("httpTimeout").asString("0s")));
        return new ExtenderSettings(url(given, at), given.path("filterVerb").asString(""), prioritize, weight,
                given.path("preemptVerb").asString(""), given.path("bindVerb").asString(""),
                timeout.isZero() ? DEFAULT_TIMEOUT : timeout, given.path("nodeCacheCapable").asBoolean(false),
                resources,
                given.path("ignorable").asBoolean(false), tls(given, at + ".tlsConfig"));
    }

    private URI url(JsonNode given, String at) {
        String text = given.path("urlPrefix").asString("");
        try {
            URI url = URI.create(text.replaceAll("/+$", ""));
            if (url.getHost() != null && Set.of("http", "https").contains(url.getScheme())) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        findings.add(FieldError.invalid(at + ".urlPrefix", text, "must be an http or https URL"));
        return URI.create("http://invalid");
    }

    private ExtenderSettings.Tls tls(JsonNode given, String at) {
        JsonNode tls = given.path("tlsConfig");
        findings.require(tls.path("serverName").asString("").isEmpty(),
                FieldError.forbidden(at + ".serverName", "the name in urlPrefix is the one that is verified"));
        byte[] authorities = pem(tls, "ca", at);
        boolean anyServer = tls.path("insecure").asBoolean(false)
                || given.path("enableHTTPS").asBoolean(false) && authorities == null;
        return new ExtenderSettings.Tls(anyServer, authorities, pem(tls, "cert", at), pem(tls, "key", at));
    }

    private byte @Nullable [] pem(JsonNode tls, String what, String at) {
        if (tls.has(what + "Data")) {
            return tls.path(what + "Data").binaryValue();
        }
        String file = tls.path(what + "File").asString("");
        try {
            return file.isEmpty()
                    ? null
                    : TextFile.readAscii(Path.of(file)).getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            findings.add(FieldError.invalid(at + "." + what + "File", file, "cannot be read"));
            return null;
        }
    }
}
