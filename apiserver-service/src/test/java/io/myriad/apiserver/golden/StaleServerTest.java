package io.myriad.apiserver.golden;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.StoreRelay;

import static org.assertj.core.api.Assertions.assertThat;

/** An API server hears nothing from its store for a while. */
@Tag("faults")
@Timeout(300)
class StaleServerTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String WATCH = MAPS + "?watch=true&allowWatchBookmarks=true&resourceVersion=";

    @Test
    void endsWatchesCleanlyAndLetsThemResumeAfterwards() throws Exception {
        CompletableFuture<StoreRelay> route = new CompletableFuture<>();
        try (GoldenServer server = GoldenServer.start(storePort -> {
            route.complete(new StoreRelay(storePort));
            return route.join().url();
        }, "10.0.0.0/16");
                StoreRelay relay = route.join();
                HttpClient http = HttpClient.newBuilder().sslContext(server.adminTls())
                        .version(HttpClient.Version.HTTP_1_1).build()) {
            String listed = version(json(http.send(get(server, MAPS), BodyHandlers.ofString()).body()));
            Stream<String> watch = http.send(get(server, WATCH + listed), BodyHandlers.ofLines()).body();

            CompletableFuture<Void> outage = relay.silence();
            List<JsonNode> events = watch.map(StaleServerTest::json).toList();
            assertThat(events).extracting(event -> event.path("type").asString()).doesNotContain("ERROR")
                    .endsWith("BOOKMARK");
            String resume = WATCH + version(events.getLast().path("object"));
            for (String path : List.of(resume, MAPS + "?limit=1")) {
                HttpResponse<String> refused = http.send(get(server, path), BodyHandlers.ofString());
                assertThat(refused.statusCode()).isEqualTo(429);
                assertThat(refused.headers().firstValue("Retry-After")).contains("1");
                assertThat(refused.body()).contains("WatchCacheStale");
            }
            assertThat(status(http, get(server, MAPS + "?resourceVersion=0"))).isEqualTo(200);
            assertThat(status(http, get(server, "/readyz"))).isEqualTo(500);

            outage.complete(null);
            Await.until("the server is ready", () -> status(http, get(server, "/readyz")) == 200);
            assertThat(status(http, HttpRequest.newBuilder(server.url().resolve(MAPS))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"metadata\": {\"name\": \"after\"}}")).build()))
                    .isEqualTo(201);
            try (Stream<String> resumed = http.send(get(server, resume), BodyHandlers.ofLines()).body()) {
                assertThat(resumed.findFirst().orElseThrow()).contains("ADDED", "after");
            }
        }
    }

    private static HttpRequest get(GoldenServer server, String path) {
        return HttpRequest.newBuilder(server.url().resolve(path)).build();
    }

    private static int status(HttpClient http, HttpRequest request) throws Exception {
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static String version(JsonNode object) {
        return object.path("metadata").path("resourceVersion").asString();
    }
}
