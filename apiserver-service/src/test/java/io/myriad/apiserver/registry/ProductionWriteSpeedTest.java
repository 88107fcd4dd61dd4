package io.myriad.apiserver.registry;

import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.custom.CompiledDefinitions;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.subresource.PodBinding;
import io.myriad.apiserver.storage.CachedObject;

import static io.myriad.apiserver.registry.RegistryInMemory.request;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what the writes of a production-sized rollout cost in the registry, from the request body to the storage:
 * warm, on one thread, with the default admission plugins. {@code -Dwrites=pods} selects a part.
 */
@Tag("long")
class ProductionWriteSpeedTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 8);
    private static final String SELECTED = System.getProperty("writes", "pods events updates custom");
    /** The applications whose pods are created in turn. Each round has new ones. */
    private static final int APPS = 40;
    private static final int WRITES = 2_000;
    private static final int UPDATES = 300;
    private static final ObjectType BINDING = Schema.builtin().type("io.k8s.api.core.v1.Binding");

    private record Cost(double micros, double kilobytes) {}

    private final Map<String, Cost> costs = new LinkedHashMap<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void printsTheCosts() {
        for (int round = 0; round < ROUNDS; round++) {
            try (RegistryInMemory memory = RegistryInMemory.withDefaultAdmission(() -> now)) {
                if (SELECTED.contains("pods")) {
                    pods(memory, round);
                }
                if (SELECTED.contains("events")) {
                    events(memory);
                }
                if (SELECTED.contains("updates")) {
                    updates(memory);
                }
                if (SELECTED.contains("custom")) {
                    customResources(memory.registry);
                }
            }
        }
        costs.forEach((what, cost) -> System.out.printf(Locale.ROOT, "%-28s %7.1f us %7.1f kB%n", what, cost.micros,
                cost.kilobytes));
        assertThat(costs).isNotEmpty();
    }

    private void pods(RegistryInMemory memory, int round) {
        Registry registry = memory.registry;
        ServedResource pods = memory.resource("", "v1", "pods");
        List<byte[]> templates = IntStream.range(0, APPS).mapToObj(i -> ProductionLoad.pod("app-" + round + "-" + i))
                .toList();
        String[] names = new String[WRITES];
        measure("creation of a pod", WRITES, i -> templates.get(i % APPS).clone(), (body, i) -> names[i] = stored(
                registry.create(pods, RegistryInMemory.body(pods, body), request("", "", "controller"))).name());
        PodBinding binding = new PodBinding(registry);
        measure("binding", WRITES, i -> ProductionLoad.binding(names[i], i), (body, i) -> binding.bind(pods,
                JsonReader.read(body, BINDING).object(), request(names[i], "binding", "scheduler")));
        for (boolean ready : List.of(false, true)) {
            measure(ready ? "second status patch" : "first status patch", WRITES, i -> ProductionLoad.status(i, ready),
                    (body, i) -> registry.patch(pods, Strategy.Target.STATUS, PatchType.STRATEGIC, body, false,
                            request(names[i], "status", "kubelet")));
        }
    }

    private void events(RegistryInMemory memory) {
        ServedResource events = memory.resource("", "v1", "events");
        measure("Event as JSON", WRITES, ProductionLoad::event,
                (body, _) -> memory.registry.create(events, events.read(body).object(), request("", "", "kubelet")));
        measure("Event as protobuf", WRITES,
                i -> Envelope.wrap("v1", "Event",
                        ProtobufWriter.write(events.read(ProductionLoad.event(WRITES + i)).object(), events.type())),
                (body, _) -> memory.registry.create(events, RegistryInMemory.protobuf(events, body, false, () -> {}),
                        request("", "", "kubelet")));
    }

    private void updates(RegistryInMemory memory) {
        update(memory, memory.resource("", "v1", "endpoints"), "", ProductionLoad::endpoints);
        update(memory, memory.resource("discovery.k8s.io", "v1", "endpointslices"), "", ProductionLoad::slice);
        ServedResource sets = memory.resource("apps", "v1", "replicasets");
        update(memory, sets, "status", i -> ProductionLoad.workload("ReplicaSet", "app", i % 100));
    }

    private void update(RegistryInMemory memory, ServedResource resource, String subresource,
            IntFunction<byte[]> bodies) {
        memory.registry.create(resource, resource.read(bodies.apply(0)).object(), request("", "", "controller"));
        Strategy.Target target = subresource.isEmpty() ? Strategy.Target.MAIN : Strategy.Target.STATUS;
        measure("update of " + resource.kind().kind(), UPDATES, i -> bodies.apply(i + 1), (body, _) -> memory.registry
                .update(resource, target, resource.read(body).object(), request("app", subresource, "controller")));
    }

    private void customResources(Registry registry) {
        ServedResource widgets = CompiledDefinitions
                .resource(JsonReader.read(ProductionLoad.definition(), null).object());
        measure("creation of a Widget", WRITES, ProductionLoad::widget,
                (body, _) -> registry.create(widgets, widgets.read(body).object(), request("", "", "client")));
        measure("patch of its status", WRITES, _ -> ProductionLoad.widgetStatus(), (body, i) -> registry.patch(widgets,
                Strategy.Target.STATUS, PatchType.MERGE, body, false, request("w-" + i, "status", "operator")));
        measure("update of its status", WRITES, i -> {
            ObjectNode widget = widgets.form().decode(stored(registry.get(widgets, "default", "w-" + i, "")));
            widget.withObjectProperty("status").put("phase", "Done");
            return JsonWriter.write(widget);
        }, (body, i) -> registry.update(widgets, Strategy.Target.STATUS, widgets.read(body).object(),
                request("w-" + i, "status", "operator")));
    }

    private static CachedObject stored(Result result) {
        return ((Result.Stored) result).object();
    }

    /** Keeps the best round. It measures processor time, so that other processes disturb little. */
    private void measure(String what, int writes, IntFunction<byte[]> body, ObjIntConsumer<byte[]> write) {
        List<byte[]> bodies = IntStream.range(0, writes).mapToObj(body).toList();
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long bytes = thread.getCurrentThreadAllocatedBytes();
        long start = thread.getCurrentThreadCpuTime();
        for (int i = 0; i < writes; i++) {
            now = now.plusMillis(3);
            write.accept(bodies.get(i), i);
        }
        Cost cost = new Cost((thread.getCurrentThreadCpuTime() - start) / 1_000.0 / writes,
                (thread.getCurrentThreadAllocatedBytes() - bytes) / 1_000.0 / writes);
        costs.merge(what, cost, (one, other) -> one.micros < other.micros ? one : other);
    }
}
