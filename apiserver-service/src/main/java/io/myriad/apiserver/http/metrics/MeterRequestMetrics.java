package io.myriad.apiserver.http.metrics;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.Deprecations;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Stages;
import io.myriad.apiserver.registry.CustomKind;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.metrics.MetricsText;

/** Request metrics with the names and labels of kube-apiserver, so that its dashboards and alerts work unchanged. */
public final class MeterRequestMetrics implements RequestMetrics {
    /** The buckets of upstream's request duration histogram. */
    private static final Duration[] DURATIONS = millis(5, 25, 50, 100, 200, 400, 600, 800, 1000, 1250, 1500, 2000,
            3000, 4000, 5000, 6000, 8000, 10000, 15000, 20000, 30000, 45000, 60000);
    /** The buckets of the SLI duration histogram. */
    private static final Duration[] SERVICE_DURATIONS = Arrays.copyOfRange(DURATIONS, 2, DURATIONS.length);
    /** The buckets of the client certificate expiration histogram, from already expired to one year. */
    private static final double[] CERTIFICATE_SECONDS = {MetricsText.ZERO_BOUND, 1800, 3600, 7200, 21_600, 43_200,
            86_400, 172_800, 345_600,
            604_800, 2_592_000, 7_776_000, 15_552_000, 31_104_000};
    private static final double[] SIZES = {1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};
    private static final GroupVersionResource NO_RESOURCE = new GroupVersionResource("", "", "");

    private record Key(String verb, GroupVersionResource resource, String subresource, String scope, String dryRun,
            int code) {
        Tags tags() {
            Tags tags = MeterRequestMetrics.tags(verb, resource, subresource, scope);
            // Upstream's component label is empty for health checks.
            return subresource.startsWith("/") ? tags.and("component", "") : tags;
        }
    }

    /**
     * @param service the SLI duration, which excludes queue and webhook waits; null for dry runs
     * @param sizes the response sizes; null for writes
     */
    private record Meters(Timer duration, @Nullable Timer service, @Nullable DistributionSummary sizes,
            Counter total) {}

    private final MeterRegistry registry;
    private final AtomicInteger reading = new AtomicInteger();
    private final AtomicInteger writing = new AtomicInteger();
    private final ResourceCatalog catalog;
    private final InstantSource clock;
    private final TopClients clients;
    private final AccessMetrics access;
    private final DistributionSummary certificateSeconds;
    private final Map<Key, Meters> meters = new ConcurrentHashMap<>();
    private final Map<Key, AtomicInteger> connections = new ConcurrentHashMap<>();
    private final Map<Key, Counter> terminations = new ConcurrentHashMap<>();
    private final Map<String, Counter> dropped = new ConcurrentHashMap<>();
    /** The deprecated APIs that have been requested, each with its group resource. */
    private final Map<Tags, String> deprecated = new ConcurrentHashMap<>();

    public MeterRequestMetrics(MeterRegistry registry, ResourceCatalog catalog, TopClients clients,
            InstantSource clock) {
        this.clients = clients;
        this.registry = registry;
        this.access = new AccessMetrics(registry);
        this.catalog = catalog;
        this.clock = clock;
        this.certificateSeconds = DistributionSummary.builder("apiserver_client_certificate_expiration_seconds")
                .serviceLevelObjectives(CERTIFICATE_SECONDS).register(registry);
        Gauge.builder("apiserver_current_inflight_requests", reading, AtomicInteger::get)
                .tag("request_kind", "readOnly").register(registry);
        Gauge.builder("apiserver_current_inflight_requests", writing, AtomicInteger::get)
                .tag("request_kind", "mutating").register(registry);
        // These start at zero, so that rules can tell a healthy server from a missing metric.
        termination(new Key("GET", NO_RESOURCE, "", "", "", 429));
        dropped("readOnly");
        dropped("mutating");
        catalog.onDeletion(this::forget);
    }

    /** Removes all series of a deleted custom resource, including those of its watches, cache and conversions. */
    private void forget(String groupResource) {
        for (Meter meter : registry.getMeters()) {
            Meter.Id id = meter.getId();
            if (groupResource.equals(id.getTag("resource") + "." + id.getTag("group"))
                    || groupResource.equals(id.getTag("crd_name"))) {
                registry.remove(meter);
            }
        }
        for (Map<Key, ?> known : List.of(meters, connections, terminations)) {
            known.keySet().removeIf(key -> key.resource.groupResource().equals(groupResource));
        }
        deprecated.values().removeIf(groupResource::equals);
    }

    private static Duration[] millis(long... bounds) {
        Duration[] durations = new Duration[bounds.length];
        for (int i = 0; i < bounds.length; i++) {
            durations[i] = Duration.ofMillis(bounds[i]);
        }
        return durations;
    }

    private static Tags tags(String verb, GroupVersionResource resource, String subresource, String scope) {
        return Tags.of("verb", verb, "group", resource.group(), "version", resource.version(), "resource",
                resource.resource(), "subresource", subresource, "scope", scope, "component", "apiserver");
    }

    /** Registers a gauge of long-running requests. */
    static AtomicInteger running(MeterRegistry registry, String verb, GroupVersionResource resource,
            String subresource, String scope) {
        AtomicInteger number = new AtomicInteger();
        Gauge.builder("apiserver_longrunning_requests", number, AtomicInteger::get)
                .tags(tags(verb, resource, subresource, scope)).strongReference(true).register(registry);
        return number;
    }

    @Override
    public AccessMetrics access() {
        return access;
    }

    @Override
    public Runnable started(HttpCall call, RequestInfo info) {
        AtomicInteger inFlight = inFlight(call, info);
        inFlight.incrementAndGet();
        call.account(clients.unattributed());
        return () -> {
            inFlight.decrementAndGet();
            call.account().add(ClientAccount.Cost.REQUESTS, 1);
            call.account().add(ClientAccount.Cost.BYTES, call.body().length + call.sentBytes());
            Meters counted = meters.computeIfAbsent(key(call, info, call.status()), this::register);
            counted.total().increment();
            if (info.verb().equals("watch")) {
                return;
            }
            long nanos = System.nanoTime() - call.startNanos();
            counted.duration().record(nanos, TimeUnit.NANOSECONDS);
            if (counted.service() != null) {
                counted.service().record(
                        nanos - call.stages().nanos(Stages.Stage.QUEUE) - call.stages().nanos(Stages.Stage.WEBHOOKS),
                        TimeUnit.NANOSECONDS);
            }
            if (counted.sizes() != null) {
                counted.sizes().record(call.sentBytes());
            }
        };
    }

    /**
     * Returns the in-flight gauge of a request. Watches outlive their handler and are counted by {@link WatchMetrics}.
     */
    private AtomicInteger inFlight(HttpCall call, RequestInfo info) {
        if (info.isLongRunning() && !info.verb().equals("watch")) {
            return connections.computeIfAbsent(key(call, info, 0),
                    key -> running(registry, key.verb, key.resource, key.subresource, key.scope));
        }
        return isReading(info) ? reading : writing;
    }

    private static boolean isReading(RequestInfo info) {
        return switch (info.verb()) {
            case "get", "list", "watch" -> true;
            default -> false;
        };
    }

    private Key key(HttpCall call, RequestInfo info, int code) {
        String verb = verb(call, info);
        if (!info.isResource()) {
            return new Key(verb, NO_RESOURCE, RequestInfo.HEALTH_PATHS.contains(info.path()) ? info.path() : "", "", "",
                    code);
        }
        String dryRun = isReading(info) || !call.query().has("dryRun") ? "" : dryRun(call);
        Resource resource = resource(info);
        return resource == null || !info.subresource().isEmpty() && resource.subresource(info.subresource()) == null
                ? new Key(verb, NO_RESOURCE, "", info.scope(), dryRun, code)
                : new Key(verb, resource.name(), info.subresource(), info.scope(), dryRun, code);
    }

    private static String dryRun(HttpCall call) {
        return call.query().all("dryRun").stream().allMatch("All"::equals) ? "All" : "invalid";
    }

    private static String verb(HttpCall call, RequestInfo info) {
        if (info.isLongRunning() && !info.verb().equals("watch")) {
            return "CONNECT";
        }
        return switch (info.verb()) {
            case "get" -> "GET";
            case "list" -> "LIST";
            case "watch" -> "WATCH";
            case "create", "post" -> "POST";
            case "update", "put" -> "PUT";
            case "patch" -> call.header("Content-Type").startsWith("application/apply-patch") ? "APPLY" : "PATCH";
            case "delete" -> "DELETE";
            case "deletecollection" -> "DELETECOLLECTION";
            default -> "other";
        };
    }

    /**
     * Returns the served resource of a request, or null. Other names are not used as labels, to bound their
     * cardinality.
     */
    private @Nullable Resource resource(RequestInfo info) {
        GroupVersionResource name = new GroupVersionResource(info.group(), info.version(), info.resource());
        ResourceCatalog.State state = catalog.state();
        ServedResource served = state.served(name);
        return served != null ? served.resource() : state.virtual().get(name);
    }

    private Meters register(Key key) {
        reportDeprecation(key);
        Tags tags = key.tags();
        Tags dryRun = tags.and("dry_run", key.dryRun);
        boolean reads = key.verb.equals("GET") || key.verb.equals("LIST");
        return new Meters(
                Timer.builder("apiserver_request_duration_seconds").tags(dryRun).serviceLevelObjectives(DURATIONS)
                        .register(registry),
                key.dryRun.isEmpty()
                        ? Timer.builder("apiserver_request_sli_duration_seconds").tags(tags)
                                .serviceLevelObjectives(SERVICE_DURATIONS).register(registry)
                        : null,
                reads
                        ? DistributionSummary.builder("apiserver_response_sizes").tags(tags)
                                .serviceLevelObjectives(SIZES).register(registry)
                        : null,
                Counter.builder("apiserver_request_total").tags(dryRun).tag("code", Integer.toString(key.code))
                        .register(registry));
    }

    /** Sets the metric {@code apiserver_requested_deprecated_apis} if the resource is deprecated. */
    private void reportDeprecation(Key key) {
        GroupVersionResource name = key.resource;
        ServedResource served = catalog.state().served(name);
        Resource resource = served != null ? served.resource() : catalog.state().virtual().get(name);
        String removed = resource == null ? null : Deprecations.removed(resource, catalog.features().version());
        if (removed == null && served != null && served.customKind() instanceof CustomKind kind
                && !kind.deprecationWarning().isEmpty()) {
            removed = "";
        }
        Tags tags = Tags.of("group", name.group(), "version", name.version(), "resource", name.resource(),
                "subresource",
                key.subresource, "removed_release", removed == null ? "" : removed);
        if (removed != null && deprecated.putIfAbsent(tags, name.groupResource()) == null) {
            Gauge.builder("apiserver_requested_deprecated_apis", () -> 1).tags(tags).register(registry);
        }
    }

    @Override
    public void authenticated(HttpCall call, String user) {
        call.account(clients.account(user, call.header("User-Agent"), call.startNanos()));
    }

    @Override
    public void clientCertificateUsed(X509Certificate certificate) {
        certificateSeconds.record(Math.max(0, (certificate.getNotAfter().getTime() - clock.millis()) / 1e3));
    }

    @Override
    public void terminated(HttpCall call, RequestInfo info, int code) {
        termination(key(call, info, code)).increment();
        if (code == 429) {
            call.account().add(ClientAccount.Cost.REJECTED, 1);
            if (!call.context().share().isLimited()) { // a deliberate throttle needs no alert
                dropped(isReading(info) ? "readOnly" : "mutating").increment();
            }
        }
    }

    private Counter termination(Key request) {
        return terminations.computeIfAbsent(request, key -> registry.counter("apiserver_request_terminations_total",
                key.tags().and("code", Integer.toString(key.code))));
    }

    private Counter dropped(String requestKind) {
        return dropped.computeIfAbsent(requestKind,
                kind -> registry.counter("apiserver_dropped_requests_total", "request_kind", kind));
    }
}
