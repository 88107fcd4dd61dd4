package io.myriad.system;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Opens the dashboard of a Helm release as the chart's notes describe: through a forwarded port, with its one-time link. */
final class ForwardedDashboard {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern FORWARDED = Pattern.compile("Forwarding from (127\\.0\\.0\\.1:\\d+)");
    private static final String DATA = "data:";

    private ForwardedDashboard() {}

    /** Waits until the dashboard shows this many ready nodes, and this many replicas of the services without a problem. */
    static void awaitHealthy(Program kubectl, String deployment, Path log, int nodes, int replicas) throws Exception {
        try (Running forward = kubectl.start(log, "port-forward", "--address=127.0.0.1", deployment, ":8480");
                HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            Await.until("the port is forwarded", LIMIT, () -> FORWARDED.matcher(forward.output()).find());
            Matcher address = FORWARDED.matcher(forward.output());
            assertThat(address.find()).isTrue();
            URI origin = URI.create("http://" + address.group(1));
            signIn(browser, origin, URI.create(kubectl.run("exec", deployment, "--", "cat", "/tmp/link").strip()));
            Await.until("the dashboard shows a healthy cluster", LIMIT, () -> {
                JsonNode update = firstUpdate(browser, origin);
                JsonNode shown = update.path("controlPlane").path("replicas");
                if (update.path("summary").path("nodes").path("READY").intValue(0) != nodes || shown.size() != replicas
                        || shown.valueStream().anyMatch(replica -> !replica.path("problem").asString().isEmpty())) {
                    throw new IllegalStateException(update.toString());
                }
                return true;
            });
        }
    }

    private static void signIn(HttpClient browser, URI origin, URI link) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(origin.resolve("/api/session")).timeout(LIMIT)
                .header("Origin", origin.toString()).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(link.getFragment())).build();
        assertThat(browser.send(request, BodyHandlers.ofString()).body()).contains("\"signedIn\":true");
    }

    private static JsonNode firstUpdate(HttpClient browser, URI origin) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(origin.resolve("/api/stream")).timeout(LIMIT).build();
        try (Stream<String> lines = browser.send(request, BodyHandlers.ofLines()).body()) {
            String event = lines.filter(line -> line.startsWith(DATA)).findFirst().orElseThrow();
            return JsonMapper.shared().readTree(event.substring(DATA.length()));
        }
    }
}
