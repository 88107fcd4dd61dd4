package io.myriad.scheduler.extender;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.control.client.Credentials;
import io.myriad.files.UrlPasswords;
import io.myriad.scheduler.config.ExtenderSettings;
import io.myriad.scheduler.core.ExtenderException;
import io.myriad.scheduler.model.Pod;

/** The HTTP client for one extender. Thread-safe. */
final class HttpExtender {
    /** Maximum response size, enough for tens of thousands of nodes. */
    static final int ANSWER_MAX_BYTES = 64 << 20;

    final ExtenderSettings settings;
    private final HttpClient http;

    HttpExtender(ExtenderSettings settings) throws IOException {
        this.settings = settings;
        ExtenderSettings.Tls tls = settings.tls();
        try {
            this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER).connectTimeout(settings.timeout())
                    .sslContext(Credentials.tls(tls.authorities(), tls.anyServer(), tls.certificate(), tls.key()))
                    .build();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("extender " + settings.url() + ": " + e.getMessage(), e);
        }
    }

    /** Whether the pod requests one of the extender's managed resources, or the extender names none. */
    boolean isInterested(Pod pod) {
        return settings.resources().isEmpty()
                || pod.template().requests().resources().scalars().keySet().stream()
                        .anyMatch(settings.resources()::contains);
    }

    /**
     * Sends a request and blocks for the response.
     *
     * @throws ExtenderException on a timeout or an invalid response
     */
    JsonNode send(String verb, JsonNode question) {
        // Messages reach the events and conditions of pods.
        String url = UrlPasswords.mask(settings.url() + "/" + verb);
        HttpRequest request = HttpRequest.newBuilder(URI.create(settings.url() + "/" + verb))
                .timeout(settings.timeout())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(question.toString().getBytes(StandardCharsets.UTF_8)))
                .build();
        try {
            HttpResponse<byte[]> response = http.send(request,
                    HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), ANSWER_MAX_BYTES));
            if (response.statusCode() != 200) {
                throw new ExtenderException("failed " + verb + " with extender at URL " + url + ", code "
                        + response.statusCode());
            }
            return JsonMapper.shared().readTree(response.body());
        } catch (ConnectException e) {
            throw new ExtenderException("Post \"" + url + "\": cannot connect");
        } catch (IOException | JacksonException e) {
            throw new ExtenderException("Post \"" + url + "\": " + (e.getMessage() == null ? e : e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ExtenderException("Post \"" + url + "\": interrupted");
        }
    }

    @Override
    public String toString() {
        return UrlPasswords.mask(settings.url().toString());
    }
}
