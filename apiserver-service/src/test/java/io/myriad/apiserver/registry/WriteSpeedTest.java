package io.myriad.apiserver.registry;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntConsumer;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.timestamp.Renewal;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.CachedObject;

import static org.assertj.core.api.Assertions.assertThat;

/** Prints what frequent writes cost in the registry: warm, on one thread, without admission and store. */
@Tag("long")
class WriteSpeedTest {
    private static final int ROUNDS = 8;
    /** Writes of a round; the store in memory keeps them all. */
    private static final int WRITES = 4_000;

    private static final String LEASE = """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "node-1",
            "ownerReferences": [{"apiVersion": "v1", "kind": "Node", "name": "node-1", "uid": "1-2-3"}]},
            "spec": {"holderIdentity": "node-1", "leaseDurationSeconds": 40, "renewTime": "2026-01-01T00:00:00.000001Z"}}""";
    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "web-", "labels": {"app": "web"},
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "1-2-3",
            "controller": true, "blockOwnerDeletion": true}]}, "spec": {"nodeName": "node-1", "containers": [
            {"name": "nginx", "image": "nginx", "resources": {"requests": {"cpu": "10m", "memory": "10Mi"}}}]}}""";
    private static final String STATUS = """
            {"status": {"phase": "%1$s", "startTime": "%2$s", "hostIP": "10.1.0.1", "podIP": "10.128.0.6",
            "conditions": [{"type": "Initialized", "status": "True", "lastTransitionTime": "%2$s"},
            {"type": "Ready", "status": "%3$s", "lastTransitionTime": "%2$s"},
            {"type": "ContainersReady", "status": "%3$s", "lastTransitionTime": "%2$s"}],
            "containerStatuses": [{"name": "nginx", "image": "nginx", "imageID": "", "ready": %4$s, "restartCount": 0,
            "state": {%5$s}}]}}""";

    private final RegistryInMemory memory = new RegistryInMemory(Set.of("leases.coordination.k8s.io", "pods"),
            new AdmissionChain(List.of()), InstantSource.system());
    private final Registry registry = memory.registry;
    private final ServedResource leases = memory.resource("coordination.k8s.io", "v1", "leases");
    private final ServedResource pods = memory.resource("", "v1", "pods");
    private final Renewal time = new Renewal(leases.type(), "spec", "renewTime");
    private final WriteRequest lease = RegistryInMemory.request("node-1", "", "kubelet");

    @Test
    void aRenewalCostsMuchLessThanAnyUpdate() {
        registry.create(leases, read(leases, LEASE), RegistryInMemory.request("", "", "kubelet"));
        double renewal = measure("renewal of a Lease", i -> registry.renew(leases, renewed(i), lease));
        double update = measure("the same as any update", i -> {
            byte[] sent = renewed(i);
            Envelope envelope = Envelope.parse(sent);
            registry.update(leases, Strategy.Target.MAIN,
                    ProtobufReader.read(sent, envelope.offset(), envelope.length(), leases.type())
                            .put("apiVersion", envelope.apiVersion()).put("kind", envelope.kind()),
                    lease);
        });
        CachedObject pod = createPod();
        WriteRequest status = RegistryInMemory.request(pod.name(), "status", "kubelet");
        measure("patch of a pod's status", i -> registry.patch(pods, Strategy.Target.STATUS, PatchType.STRATEGIC,
                status(i % 2 == 0).getBytes(StandardCharsets.UTF_8), false, status));
        measure("creation of a pod", i -> pods.storage().remove(createPod()));
        assertThat(renewal).isLessThan(update / 4);
    }

    private byte[] renewed(int i) {
        CachedObject current = leases.storage().get("default", "node-1", "0");
        return Envelope.wrap("coordination.k8s.io/v1", "Lease",
                time.with(current.bytes(), Instant.now().plusNanos(1_000L * i)));
    }

    private CachedObject createPod() {
        return ((Result.Stored) registry.create(pods, read(pods, POD),
                RegistryInMemory.request("", "", "kube-controller-manager"))).object();
    }

    private static String status(boolean running) {
        String now = Timestamps.format(Instant.now());
        return STATUS.formatted(running ? "Running" : "Pending", now, running ? "True" : "False", running,
                running ? "\"running\": {\"startedAt\": \"" + now + "\"}" : "\"waiting\": {\"reason\": \"Starting\"}");
    }

    private static ObjectNode read(ServedResource resource, String json) {
        return JsonReader.read(json.getBytes(StandardCharsets.UTF_8), resource.type()).object();
    }

    private static double measure(String what, IntConsumer write) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        double bestMicros = Double.MAX_VALUE;
        double allocated = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long bytes = thread.getCurrentThreadAllocatedBytes();
            // Processor time, so that other processes disturb little.
            long start = thread.getCurrentThreadCpuTime();
            for (int i = 0; i < WRITES; i++) {
                write.accept(i);
            }
            bestMicros = Math.min(bestMicros, (thread.getCurrentThreadCpuTime() - start) / 1_000.0 / WRITES);
            allocated = (thread.getCurrentThreadAllocatedBytes() - bytes) / 1_000.0 / WRITES;
        }
        System.out.printf(Locale.ROOT, "%-26s %6.1f us %6.1f kB%n", what, bestMicros, allocated);
        return bestMicros;
    }
}
