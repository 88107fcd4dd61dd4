package io.myriad.apiserver.aggregation;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.metrics.GaugeFamily;
import io.myriad.metrics.MetricsText;

/**
 * The aggregator's availability controller: fetches the discovery of each APIService's server and maintains its
 * Available condition, on every change and every few seconds. Several API servers may run it concurrently.
 */
public final class Aggregator implements Supplier<Extensions>, AutoCloseable {
    public static final GroupVersionResource API_SERVICES = new GroupVersionResource("apiregistration.k8s.io", "v1",
            "apiservices");
    private static final GroupVersionResource SERVICES = new GroupVersionResource("", "v1", "services");
    private static final Logger log = LoggerFactory.getLogger(Aggregator.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** The total timeout for all requests to one extension server, including their bodies. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(15);
    /** Upstream's base name of both the gauge and the counter. */
    private static final String UNAVAILABLE = "aggregator_unavailable_apiservice";

    /** The result of an availability check: the Available condition and the server's discovery data. */
    private record Check(boolean available, String reason, String message, List<JsonNode> resources, String openApi) {
        static final Check LOCAL = new Check(true, "Local", "Local APIServices are always available", List.of(), "");

        static Check failed(String reason, String message) {
            return new Check(false, reason, message, List.of(), "");
        }
    }

    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final ExtensionReader reader;
    private final InstantSource clock;
    private final LocalInformer informer;
    private final ReconcileLoop loop = new ReconcileLoop("update APIServices", INTERVAL,
            () -> refresh() ? ReconcileLoop.UNTIL_TRIGGERED : INTERVAL);
    private final @Nullable SimulatedApis simulated;
    private final MeterRegistry registry;
    private final GaugeFamily unavailable;
    private volatile Extensions extensions;
    private volatile Map<String, String> failures = Map.of();

    /**
     * @param storage the storage of {@link #API_SERVICES}
     * @param simulated the metrics APIs to serve while no other server does, or null for none
     * @param registry the registry for aggregator metrics
     */
    public Aggregator(ObjectStorage storage, ObjectLookup lookup, ObjectWriter writer, ExtensionReader reader,
            @Nullable SimulatedApis simulated, InstantSource clock, MeterRegistry registry) {
        this.registry = registry;
        this.unavailable = new GaugeFamily(registry, UNAVAILABLE);
        this.simulated = simulated;
        this.extensions = simulated == null ? Extensions.NONE : new Extensions(1, simulated.with(List.of()));
        this.lookup = lookup;
        this.writer = writer;
        this.reader = reader;
        this.clock = clock;
        this.informer = new LocalInformer(API_SERVICES.resource(), storage,
                LocalInformer.Handler.ofAny(loop::trigger));
    }

    /** Starts the controller in the background. */
    public void start() {
        informer.start();
        if (simulated != null) {
            simulated.start(loop::trigger);
        }
        loop.startAfter(ReconcileLoop.UNTIL_TRIGGERED);
    }

    @Override
    public Extensions get() {
        return extensions;
    }

    /** Returns the causes by unavailable APIService. */
    public Map<String, String> failures() {
        return failures;
    }

    /** Checks all extension servers. Returns true if no periodic check is needed. */
    private boolean refresh() throws InterruptedException {
        Map<String, Extension> before = new HashMap<>();
        extensions.all().stream().filter(extension -> !extension.isSimulated())
                .forEach(extension -> before.put(extension.api().name(), extension));
        List<Extension> found = new ArrayList<>();
        Map<ObjectNode, Check> checks = new IdentityHashMap<>();
        Map<Tags, Number> shown = new HashMap<>();
        List<ObjectNode> apiServices = lookup.selectReadable(API_SERVICES, "", "", "");
        Map<ExtensionApi, Check> results = checkAll(
                apiServices.stream().map(ExtensionApi::of).filter(Objects::nonNull).toList());
        for (ObjectNode apiService : apiServices) {
            ExtensionApi api = ExtensionApi.of(apiService);
            Check check = api == null ? null : results.get(api);
            Tags name = Tags.of("name", apiService.path("metadata").path("name").asString(""));
            shown.put(name, check == null || check.available ? 0 : 1);
            if (api == null || check == null) {
                checks.put(apiService, Check.LOCAL);
                continue;
            }
            Extension known = before.get(api.name());
            found.add(check.available || known == null
                    ? new Extension(api, check.available, check.resources, check.openApi)
                    : new Extension(api, false, known.resources(), known.openApi()));
            checks.put(apiService, check);
        }
        unavailable.set(shown);
        failures = results.entrySet().stream().filter(result -> !result.getValue().available).collect(Collectors
                .toUnmodifiableMap(result -> "APIService " + result.getKey().name(),
                        result -> result.getValue().message));
        Extensions now = new Extensions(extensions.generation() + 1, simulated == null ? found : simulated.with(found));
        if (!now.all().equals(extensions.all())) {
            extensions = now;
        }
        // Update the status last, so that an API can be used as soon as it is reported available.
        checks.forEach((apiService, check) -> Isolated.run(log,
                "update the status of APIService " + apiService.path("metadata").path("name").asString(""),
                () -> report(apiService, check)));
        return found.isEmpty();
    }

    /** Checks servers concurrently, so that one that fails or stalls does not affect the others. */
    private Map<ExtensionApi, Check> checkAll(List<ExtensionApi> apis) throws InterruptedException {
        Map<ExtensionApi, Check> results = new ConcurrentHashMap<>();
        List<Callable<Boolean>> tasks = apis.stream().<Callable<Boolean>>map(api -> () -> Isolated.run(log,
                "check APIService " + api.name(), () -> results.put(api, check(api)))).toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(tasks, CHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
        apis.forEach(api -> results.putIfAbsent(api,
                Check.failed("FailedDiscoveryCheck", "failing or missing response from " + api.server().url())));
        return results;
    }

    private Check check(ExtensionApi api) throws InterruptedException {
        String service = "service/" + api.server().name() + " in \"" + api.server().namespace() + "\"";
        ObjectNode object = lookup.cached(SERVICES, api.server().namespace(), api.server().name());
        if (object == null) {
            return Check.failed("ServiceNotFound", service + " is not present");
        }
        JsonNode spec = object.path("spec");
        boolean listens = spec.path("ports").valueStream()
                .anyMatch(port -> port.path("port").intValue(0) == api.server().port());
        if (spec.path("type").asString("ClusterIP").equals("ClusterIP") && !listens) {
            return Check.failed("ServicePortError", service + " is not listening on port " + api.server().port());
        }
        String path = "/apis/" + api.group() + "/" + api.version();
        try {
            JsonNode resources = reader.read(api, path).content();
            return new Check(true, "Passed", "all checks passed", resources.path("resources").valueStream().toList(),
                    openApi(api, path));
        } catch (IOException e) {
            return Check.failed("FailedDiscoveryCheck", "failing or missing response from " + api.server().url() + ": "
                    + ConnectionErrors.reason(e));
        }
    }

    /** Returns the URL of the API's OpenAPI v3 document; empty for older servers, which have none. */
    private String openApi(ExtensionApi api, String path) throws InterruptedException {
        try {
            return reader.read(api, "/openapi/v3").content().path("paths").path(path.substring(1))
                    .path("serverRelativeURL").asString("");
        } catch (IOException e) {
            return "";
        }
    }

    private void report(ObjectNode apiService, Check check) {
        JsonNode known = condition(apiService);
        ObjectNode wanted = JsonNodes.FACTORY.objectNode().put("type", "Available")
                .put("status", check.available ? "True" : "False").put("reason", check.reason)
                .put("message", check.message);
        if (known != null && wanted.propertyStream()
                .allMatch(field -> field.getValue().equals(known.path(field.getKey())))) {
            return;
        }
        if (!check.available && (known == null || known.path("status").asString("").equals("True"))) {
            registry.counter(UNAVAILABLE + MetricsText.COUNTED, "name",
                    apiService.path("metadata").path("name").asString(""), "reason", check.reason).increment();
        }
        wanted.put("lastTransitionTime", known != null && known.path("status").equals(wanted.path("status"))
                ? known.path("lastTransitionTime").asString("")
                : clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        apiService.withObjectProperty("status").putArray("conditions").add(wanted);
        try {
            writer.updateStatus(API_SERVICES, "", apiService);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND
                    && e.status().reason() != StatusReason.CONFLICT) {
                throw e;
            }
        }
    }

    private static @Nullable JsonNode condition(ObjectNode apiService) {
        return apiService.path("status").path("conditions").valueStream()
                .filter(condition -> condition.path("type").asString("").equals("Available")).findFirst().orElse(null);
    }

    @Override
    public void close() {
        informer.close();
        if (simulated != null) {
            simulated.close();
        }
        loop.close();
    }
}
