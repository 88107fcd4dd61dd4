package io.myriad.management;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.boot.actuate.endpoint.ApiVersion;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.actuate.info.InfoEndpoint;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointWebExtension;
import org.springframework.boot.health.actuate.endpoint.IndicatedHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.SystemHealthDescriptor;
import org.springframework.boot.health.contributor.Status;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Actuator's endpoints, at their usual paths: {@code /actuator/health[/GROUP][/COMPONENT]}, {@code /actuator/info},
 * {@code /actuator/prometheus}.
 *
 * <p>Liveness is answered on the event loop, whatever the rest waits for. Everything else may ask somebody who does not
 * answer: it is worked out on threads of its own, once for all who ask meanwhile, and refused when it takes too long.
 */
final class ManagementHandler implements HttpHandler {
    private static final String ROOT = "/actuator";
    private static final String HEALTH = ROOT + "/health";
    private static final String LIVENESS = HEALTH + "/" + HealthGroups.LIVENESS;
    private static final String INFO = ROOT + "/info";
    private static final String PROMETHEUS = ROOT + "/prometheus";
    private static final String ACTUATOR_JSON = "application/vnd.spring-boot.actuator.v3+json";
    private static final String OPEN_METRICS = "application/openmetrics-text";
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    /** Shorter than probes wait, so that they get an answer. */
    private static final Duration DEADLINE = Duration.ofMillis(2_500);

    private record Answer(int status, String type, byte[] body) {}

    private final HealthEndpointWebExtension health;
    private final InfoEndpoint info;
    private final PrometheusMeterRegistry metrics;
    private final Map<String, CompletableFuture<Answer>> underWay = new ConcurrentHashMap<>();

    ManagementHandler(HealthEndpointWebExtension health, InfoEndpoint info, PrometheusMeterRegistry metrics) {
        this.health = health;
        this.info = info;
        this.metrics = metrics;
    }

    @Override
    public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
        if (request.getMethod() != HttpMethod.GET && request.getMethod() != HttpMethod.HEAD) {
            return empty(response, 405);
        }
        String path = request.getPath().value();
        String at = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return switch (at) {
            case ROOT -> send(response, json(200, links(request.getURI().resolve(ROOT).toString())));
            case LIVENESS -> send(response, health(at));
            case INFO -> later(response, at, () -> json(200, info.info()));
            case PROMETHEUS -> {
                String type = metricsType(request);
                yield later(response, type, () -> new Answer(200, type, metrics.scrape(type).getBytes(UTF_8)));
            }
            default -> at.equals(HEALTH) || at.startsWith(HEALTH + "/")
                    ? later(response, at, () -> health(at))
                    : empty(response, 404);
        };
    }

    private Mono<Void> later(ServerHttpResponse response, String question, Supplier<Answer> answer) {
        CompletableFuture<Answer> asked = new CompletableFuture<>();
        CompletableFuture<Answer> before = underWay.putIfAbsent(question, asked);
        if (before == null) {
            Thread.ofVirtual().name("management").start(() -> {
                try {
                    asked.complete(answer.get());
                } catch (RuntimeException | Error failure) {
                    asked.completeExceptionally(failure);
                } finally {
                    underWay.remove(question, asked);
                }
            });
        }
        return Mono.fromFuture(before == null ? asked : before, true)
                .timeout(DEADLINE, Mono.fromSupplier(() -> json(503, Map.of("status", Status.OUT_OF_SERVICE.getCode(),
                        "details", Map.of("error", "no answer within " + DEADLINE.toMillis() + " ms")))))
                .flatMap(ready -> send(response, ready));
    }

    private Answer health(String path) {
        String[] names = Arrays.stream(path.substring(HEALTH.length()).split("/")).filter(name -> !name.isEmpty())
                .toArray(String[]::new);
        WebEndpointResponse<HealthDescriptor> answer = health.health(ApiVersion.V3, WebServerNamespace.SERVER,
                SecurityContext.NONE, names);
        HealthDescriptor body = answer.getBody();
        return body == null ? new Answer(answer.getStatus(), "", new byte[0]) : json(answer.getStatus(), tree(body));
    }

    private static Map<String, Object> tree(HealthDescriptor descriptor) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("status", descriptor.getStatus().getCode());
        if (descriptor instanceof CompositeHealthDescriptor composite && composite.getComponents() != null) {
            Map<String, Object> components = new LinkedHashMap<>();
            composite.getComponents().forEach((name, component) -> components.put(name, tree(component)));
            tree.put("components", components);
        }
        if (descriptor instanceof IndicatedHealthDescriptor indicated && indicated.getDetails() != null
                && !indicated.getDetails().isEmpty()) {
            tree.put("details", indicated.getDetails());
        }
        if (descriptor instanceof SystemHealthDescriptor system && system.getGroups() != null) {
            tree.put("groups", system.getGroups());
        }
        return tree;
    }

    private static Map<String, Object> links(String root) {
        Map<String, Object> links = new LinkedHashMap<>();
        links.put("self", Map.of("href", root, "templated", false));
        for (String path : new String[]{HEALTH, INFO, PROMETHEUS}) {
            String name = path.substring(ROOT.length() + 1);
            links.put(name, Map.of("href", root + "/" + name, "templated", false));
        }
        links.put("health-path", Map.of("href", root + "/health/{*path}", "templated", true));
        return Map.of("_links", links);
    }

    private static String metricsType(ServerHttpRequest request) {
        String accepted = request.getHeaders().getFirst("Accept");
        // With the version that the client named: exporters and scrapers negotiate it here.
        return accepted != null && accepted.contains(OPEN_METRICS)
                ? OPEN_METRICS + "; version=1.0.0; charset=utf-8"
                : PROMETHEUS_TEXT;
    }

    private static Answer json(int status, Object value) {
        return new Answer(status, ACTUATOR_JSON, JsonMapper.shared().writeValueAsBytes(value));
    }

    private static Mono<Void> send(ServerHttpResponse response, Answer answer) {
        if (answer.body().length == 0) {
            return empty(response, answer.status());
        }
        response.setStatusCode(HttpStatusCode.valueOf(answer.status()));
        response.getHeaders().set("Content-Type", answer.type());
        response.getHeaders().setContentLength(answer.body().length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(answer.body())));
    }

    private static Mono<Void> empty(ServerHttpResponse response, int status) {
        response.setStatusCode(HttpStatusCode.valueOf(status));
        return response.setComplete();
    }
}
