package io.myriad.apiserver.aggregation;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.proxy.BackendRequest;
import io.myriad.apiserver.proxy.BackendResponse;
import io.myriad.apiserver.proxy.Exchange;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/** Fetches discovery and OpenAPI documents from extension API servers. Thread-safe; calls block. */
public final class ExtensionReader {
    private static final User READER = new User("system:kube-aggregator", "", List.of("system:masters"), Map.of());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 16 << 20;

    /**
     * A fetched document.
     *
     * @param etag the response's ETag, or empty
     */
    public record Document(JsonNode content, String etag) {}

    private final ExtensionServers servers;

    public ExtensionReader(ExtensionServers servers) {
        this.servers = servers;
    }

    /** @throws IOException if the request fails, or the response is not JSON or is too large */
    public Document read(ExtensionApi api, String path) throws IOException, InterruptedException {
        Document document = readUnless(api, path, "");
        if (document == null) {
            throw new IOException("bad status from " + path + ": 304");
        }
        return document;
    }

    /** Like {@link #read}, but returns null if the document still has the ETag {@code known}. */
    public @Nullable Document readUnless(ExtensionApi api, String path, String known)
            throws IOException, InterruptedException {
        Route route = servers.route(api, READER, RequestTarget.parse(path));
        route.headers().set("Accept", "application/json");
        if (!known.isEmpty()) {
            route.headers().set("If-None-Match", known);
        }
        try (Exchange exchange = servers.client().exchange(route.backend())) {
            BackendResponse response = exchange
                    .send(new BackendRequest("GET", route.target(), route.headers()).withReadTimeout(TIMEOUT));
            byte[] content = response.body().readNBytes(MAX_BYTES + 1);
            if (response.status() == 304 && !known.isEmpty()) {
                return null;
            }
            if (response.status() / 100 != 2) {
                throw new IOException("bad status from " + path + ": " + response.status());
            }
            if (content.length > MAX_BYTES) {
                throw new IOException("answer from " + path + " is longer than " + (MAX_BYTES >> 20) + " MiB");
            }
            return new Document(JsonMapper.shared().readTree(content), response.headers().get("ETag", ""));
        } catch (JacksonException e) {
            throw new IOException("invalid JSON from " + path, e);
        } catch (IOException e) {
            // An interrupt closes the socket of a virtual thread.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw e;
        }
    }
}
