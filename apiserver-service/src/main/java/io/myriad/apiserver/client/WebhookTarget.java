package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.control.kubeconfig.KubeConfig;

/**
 * The server and credentials of the current context in a kubeconfig file.
 *
 * @param token supplies the current bearer token, or null
 */
public record WebhookTarget(URI server, HttpClient client, Supplier<@Nullable String> token) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Throws if the file is not a usable kubeconfig; the message names the file and shows no secret. */
    public static WebhookTarget read(Path file) throws IOException {
        KubeConfig config;
        try {
            config = KubeConfig.readWebhook(file);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        HttpClient client = HttpClient.newBuilder().sslContext(config.credentials().tls())
                .connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NEVER).build();
        return new WebhookTarget(config.server(), client, config.credentials().bearerToken());
    }

    /** Returns a POST request with a JSON body and the current token. */
    public HttpRequest post(byte[] json, Duration timeout) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server).timeout(timeout)
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(json));
        String bearer = token.get();
        if (bearer != null) {
            request.header("Authorization", "Bearer " + bearer);
        }
        return request.build();
    }
}
