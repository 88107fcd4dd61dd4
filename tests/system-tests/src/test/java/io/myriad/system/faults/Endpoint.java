package io.myriad.system.faults;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.function.Supplier;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static java.nio.charset.StandardCharsets.UTF_8;

/** One port of one process. It repeats no request, so that a history has exactly the server's answers. */
record Endpoint(Supplier<HttpClient> http, String url) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A response that is no success. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        private final int status;

        Refusal(int status, String message) {
            super(status + " " + message.strip());
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.get().send(request(method, path, body),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new Refusal(response.statusCode(), method + " " + url + path + ": " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    /** Returns the body of a response as it arrives. The timeout applies only to its headers. */
    InputStream stream(String path) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.get().send(request("GET", path, ""),
                HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            try (InputStream body = response.body()) {
                throw new Refusal(response.statusCode(),
                        "GET " + url + path + ": " + new String(body.readAllBytes(), UTF_8));
            }
        }
        return response.body();
    }

    private HttpRequest request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT)
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
    }
}
