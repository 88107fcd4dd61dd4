package io.myriad.management;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.context.ConfigurableApplicationContext;

import io.myriad.flags.InvalidFlagException;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

final class ServiceApplicationTest {
    private static final int HANGING_REQUESTS = 40;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final AtomicReference<Health> health = new AtomicReference<>(Health.outOfService().build());
    private Callable<Health> indicator = health::get;
    private final int port = FreePorts.one();

    @Test
    void tellsHealthWhetherOrNotTheServiceRuns() throws Exception {
        try (PreparedService prepared = prepare(false)) {
            assertThat(get("/actuator/health/readiness").statusCode()).isEqualTo(503);
            assertThat(get("/actuator/health/liveness").statusCode()).isEqualTo(200);
            assertThat(events).isEmpty();

            prepared.start();
            health.set(Health.up().withDetail("leader", "me").build());

            assertThat(events).containsExactly("start");
            HttpResponse<String> answer = get("/actuator/health/readiness");
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isEqualTo("{\"status\":\"UP\",\"components\":{\"example\":{\"status\":\"UP\","
                    + "\"details\":{\"leader\":\"me\"}},\"readinessState\":{\"status\":\"UP\"}}}");
            assertThat(get("/actuator/health").body()).contains("\"livenessState\"", "\"groups\"");
            assertThat(get("/actuator/health/readiness/example").body()).contains("\"leader\":\"me\"");
            assertThat(get("/actuator/health/nobody").statusCode()).isEqualTo(404);

            events.add("broken");
            assertThat(get("/actuator/health/liveness").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void livenessAnswersWhileReadinessWaits() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger asked = new AtomicInteger();
        indicator = () -> {
            asked.incrementAndGet();
            end.await();
            return Health.up().build();
        };
        try (PreparedService prepared = prepare(false)) {
            List<CompletableFuture<HttpResponse<String>>> waiting = new ArrayList<>();
            for (int i = 0; i < HANGING_REQUESTS; i++) {
                waiting.add(http.sendAsync(request("/actuator/health/readiness"), BodyHandlers.ofString()));
            }
            assertThat(get("/actuator/health/liveness").statusCode()).isEqualTo(200);
            assertThat(get("/actuator/info").statusCode()).isEqualTo(200);
            for (CompletableFuture<HttpResponse<String>> one : waiting) {
                HttpResponse<String> answer = one.get(20, TimeUnit.SECONDS);
                assertThat(answer.statusCode()).isEqualTo(503);
                assertThat(answer.body()).contains("no answer within");
            }
            assertThat(asked).as("once for all who wait").hasValue(1);
            end.countDown();
            await(() -> get("/actuator/health/readiness").statusCode() == 200);
        } finally {
            end.countDown();
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.call()) {
            assertThat(System.nanoTime() - deadline).as("time left").isNegative();
        }
    }

    @Test
    void servesMetricsAndInfo() throws Exception {
        try (PreparedService prepared = prepare(false)) {
            prepared.start().getBean(MeterRegistry.class).counter("example").increment();

            HttpResponse<String> answer = get("/actuator/prometheus");
            assertThat(answer.headers().firstValue("Content-Type").orElse("")).startsWith("text/plain");
            assertThat(answer.body()).contains("example_total 1.0", "jvm_memory_used_bytes", "process_uptime_seconds");
            assertThat(get("/actuator/info").body()).isEqualTo("{\"role\":\"leader\"}");
            assertThat(get("/actuator").body()).contains("/actuator/health");
            assertThat(get("/elsewhere").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void stopsTheServiceOnceAndTellsWhenTheContextIsClosed() {
        PreparedService prepared = prepare(false);
        ConfigurableApplicationContext context = prepared.start();
        prepared.onClosed(() -> events.add("closed"));

        context.close();
        prepared.close();

        assertThat(events).containsExactlyInAnyOrder("start", "stop", "closed");
    }

    @Test
    void stopsAServiceThatWasNeverStarted() {
        prepare(false).close();

        assertThat(events).containsExactly("stop");
    }

    @Test
    void closesWhatCannotBeStarted() {
        PreparedService prepared = prepare(true);

        assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(prepared::start).withMessage("no such file");

        assertThat(events).containsExactly("start", "stop");
    }

    @Test
    void showsStackTracesOfMistakesThatAreNotTheUsers() {
        for (Exception users : List.of(new IOException("tokens.csv: is a directory"),
                new InvalidFlagException("unknown flag: --x"), new PortInUseException(21_000))) {
            assertThat(ServiceApplication.isExplained(users)).as("%s", users).isTrue();
        }
        assertThat(ServiceApplication.isExplained(new NullPointerException())).isFalse();
    }

    @Test
    void servesNothingWithoutAManagementPort() {
        try (PreparedService prepared = ServiceApplication.prepare("example", 0,
                context -> context.registerBean(Service.class, () -> service(false)))) {
            assertThat(prepared.start().getBean(MeterRegistry.class)).isNotNull();
        }
        assertThat(events).containsExactly("start", "stop");
    }

    private PreparedService prepare(boolean failing) {
        return ServiceApplication.prepare("example", port, context -> {
            context.registerBean(Service.class, () -> service(failing));
            context.registerBean("example", HealthIndicator.class, () -> () -> {
                try {
                    return indicator.call();
                } catch (Exception interrupted) {
                    throw new IllegalStateException(interrupted);
                }
            });
            context.registerBean(InfoContributor.class, () -> builder -> builder.withDetails(Map.of("role", "leader")));
        });
    }

    private Service service(boolean failing) {
        return new Service() {
            @Override
            public void start() throws IOException {
                events.add("start");
                if (failing) {
                    throw new IOException("no such file");
                }
            }

            @Override
            public void close() {
                events.add("stop");
            }

            @Override
            public boolean isLive() { return !events.contains("broken"); }
        };
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(request(path), BodyHandlers.ofString());
    }

    private HttpRequest request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    }
}
