package io.myriad.starter;

import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.scheduler.Schedulers;

import io.myriad.starter.example.ExampleApplication;
import io.myriad.starter.example.ExampleApplication.ExampleService;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

final class ActuatorTest {
    private static final int HANGING_PROBES = 60;
    private static final ActuatorClient actuator = new ActuatorClient(FreePorts.one());
    private static ConfigurableApplicationContext context;
    private static ExampleService service;

    @BeforeAll
    static void start() {
        System.setProperty("example.unlabelled", "hunter2");
        context = run("--management-port=" + actuator.port(), "--value-store=redis://:hunter2@localhost", "--port=81",
                "--management.otlp.metrics.export.headers.authorization=hunter2");
        service = context.getBean(ExampleService.class);
    }

    @AfterAll
    static void stop() {
        context.close();
        System.clearProperty("example.unlabelled");
    }

    static ConfigurableApplicationContext run(String... arguments) {
        SpringApplication application = new SpringApplication(ExampleApplication.class);
        application.setDefaultProperties(Map.of("logging.threshold.console", "off"));
        return application.run(arguments);
    }

    @Test
    void healthHasGroupsAndDetails() {
        assertThat(actuator.body("health")).contains("\"livenessState\"", "\"groups\"");
        assertThat(actuator.body("health/readiness")).contains("\"example\"", "\"readinessState\"")
                .doesNotContain("livenessState");
        assertThat(actuator.body("health/readiness/example")).contains("\"leader\":\"me\"");
        assertThat(actuator.status("health/nothing")).isEqualTo(404);
        service.live = false;
        assertThat(actuator.status("health/liveness")).isEqualTo(503);
        service.live = true;
        assertThat(actuator.status("health/liveness")).isEqualTo(200);
    }

    @Test
    void hangingReadinessIsCheckedOnceAndFailsAtItsDeadline() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger checks = new AtomicInteger();
        Callable<Health> healthy = service.health;
        service.health = () -> {
            checks.incrementAndGet();
            end.await();
            return Health.up().build();
        };
        Callable<HttpResponse<String>> probe = () -> actuator.get("health/readiness");
        try (ExecutorService probes = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<HttpResponse<String>> response : probes.invokeAll(Collections.nCopies(HANGING_PROBES, probe))) {
                assertThat(response.get().statusCode()).isEqualTo(503);
                assertThat(response.get().body()).contains("no answer within");
            }
            assertThat(checks).hasValue(1);
        } finally {
            service.health = healthy;
            end.countDown();
        }
        Await.until("the service is ready again", () -> actuator.status("health/readiness") == 200);
    }

    @Test
    void livenessAnswersWhileAllWorkerThreadsAreBlocked() throws InterruptedException {
        CountDownLatch blocked = new CountDownLatch(Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE);
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            for (int i = 0; i < Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE; i++) {
                Schedulers.boundedElastic().schedule(() -> {
                    blocked.countDown();
                    end.join();
                });
            }
            assertThat(blocked.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(actuator.status("health/liveness")).isEqualTo(200);
        } finally {
            end.complete(null);
        }
    }

    @Test
    void servesTheUsualEndpoints() {
        context.getBean(MeterRegistry.class).counter("example").increment();
        assertThat(actuator.body("prometheus")).contains("example_total 1.0", "jvm_memory_used_bytes");
        assertThat(actuator.body("metrics/jvm.memory.used")).contains("measurements");
        assertThat(actuator.body("info")).contains("\"version\"", "\"commit\"");
        assertThat(actuator.body("loggers/ROOT")).contains("\"effectiveLevel\":\"WARN\"");
        assertThat(actuator.body("threaddump")).contains("\"threads\"");
    }

    @Test
    void showsSettingsAndMasksSecrets() {
        assertThat(actuator.body("env")).contains("\"myriad.example.port\":{\"value\":81").doesNotContain("hunter2");
        assertThat(actuator.body("configprops/myriad.example")).contains("\"port\":81", "\"valueStore\":\"******\"")
                .doesNotContain("hunter2");
    }

    @Test
    void neitherDumpsMemoryNorChangesStateByDefault() {
        assertThat(context.getEnvironment().getProperty("server.address")).isEqualTo("127.0.0.1");
        assertThat(actuator.status("heapdump")).isEqualTo(404);
        assertThat(actuator.post("shutdown", "{}")).isEqualTo(404);
        assertThat(actuator.post("loggers/example", "{\"configuredLevel\":\"DEBUG\"}")).isEqualTo(405);
    }
}
