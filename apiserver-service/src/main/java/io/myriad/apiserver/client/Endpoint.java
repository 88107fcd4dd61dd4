package io.myriad.apiserver.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The address of a webhook: a URL or a service. */
public sealed interface Endpoint {
    /** Returns the {@code caBundle} as base64 PEM; empty for the system's trust store. */
    String authorities();

    /** Returns the URL for requests and error messages, with a cleaned path. */
    URI url();

    /** An endpoint given as an {@code https} URL. */
    record Url(URI url, String authorities) implements Endpoint {}

    /** An endpoint given as a Service reference. */
    record Service(String namespace, String name, int port, String path, String authorities) implements Endpoint {
        /** Returns the DNS name that the server's certificate must be valid for. */
        public String host() {
            return name + "." + namespace + ".svc";
        }

        @Override
        public URI url() {
            return clean("https", host() + ":" + port, path);
        }
    }

    /** Parses a webhook's {@code clientConfig}. */
    static Endpoint of(JsonNode client) {
        String authorities = client.path("caBundle").asString("");
        JsonNode service = client.path("service");
        if (service.isObject()) {
            return new Service(service.path("namespace").asString(""), service.path("name").asString(""),
                    service.path("port").intValue(443), service.path("path").asString("/"), authorities);
        }
        URI url = URI.create(client.path("url").asString(""));
        return new Url(clean(url.getScheme(), url.getRawAuthority(), url.getPath()), authorities);
    }

    /**
     * Cleans the path as upstream does: removes empty and dot segments and a trailing slash, which are common in
     * configurations.
     */
    private static URI clean(@Nullable String scheme, @Nullable String authority, @Nullable String path) {
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : path == null ? new String[0] : path.split("/")) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.addLast(segment);
            }
        }
        try {
            return new URI(scheme, authority, "/" + String.join("/", segments), null, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
