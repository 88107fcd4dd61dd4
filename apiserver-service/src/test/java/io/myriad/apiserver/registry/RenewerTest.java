package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

class RenewerTest {
    private static final String LEASE = """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "node-1",
            "labels": {"a": "b"}, "ownerReferences": [{"apiVersion": "v1", "kind": "Node", "name": "node-1",
            "uid": "11111111-2222-3333-4444-555555555555"}]},
            "spec": {"holderIdentity": "node-1", "leaseDurationSeconds": 40,
            "renewTime": "2026-01-01T00:00:00.000001Z", "leaseTransitions": 3}}""";

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private boolean watched;
    private final AdmissionPlugin watching = new AdmissionPlugin() {
        @Override
        public String name() {
            return "watching";
        }

        @Override
        public boolean readsObjects(Attributes write) {
            return watched;
        }
    };
    private final RegistryInMemory memory = new RegistryInMemory(Set.of("leases.coordination.k8s.io"),
            new AdmissionChain(List.of(watching)), () -> now);
    private final Registry registry = memory.registry;
    private final ServedResource leases = memory.resource("coordination.k8s.io", "v1", "leases");

    private static WriteRequest request(String name, String manager) {
        return RegistryInMemory.request(name, "", manager);
    }

    private ObjectNode created() {
        ObjectNode lease = JsonReader.read(LEASE.getBytes(StandardCharsets.UTF_8), leases.type()).object();
        return tree(registry.create(leases, lease, request("", "kubelet")));
    }

    private ObjectNode tree(Result result) {
        byte[] message = ((Result.Stored) result).object().bytes();
        return ProtobufReader.read(message, 0, message.length, leases.type())
                .put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
    }

    private Result renew(ObjectNode lease, String manager) {
        byte[] sent = Envelope.wrap("coordination.k8s.io/v1", "Lease", ProtobufWriter.write(lease, leases.type()));
        return registry.renew(leases, sent, request("node-1", manager));
    }

    private static ObjectNode renewedAt(ObjectNode lease, Instant time) {
        ObjectNode copy = lease.deepCopy();
        copy.withObjectProperty("spec").put("renewTime", Timestamps.formatMicro(time));
        return copy;
    }

    /** Times whose encodings differ in length, and an update of the general way after each for comparison. */
    @Test
    void aRenewalStoresWhatAnyUpdateWould() {
        ObjectNode lease = created();
        Random random = new Random(7);
        for (int i = 0; i < 200; i++) {
            now = now.plus(Duration.ofMillis(random.nextInt(20_000)));
            Instant time = now.plusNanos(random.nextInt(1 << random.nextInt(30)) / 1000 * 1000L);
            ObjectNode renewed = tree(renew(renewedAt(lease, time), "kubelet"));

            registry.update(leases, Strategy.Target.MAIN, renewedAt(renewed, now.plusSeconds(99)),
                    request("node-1", "kubelet"));
            ObjectNode updated = tree(registry.update(leases, Strategy.Target.MAIN, withCurrentVersion(renewed),
                    request("node-1", "kubelet")));
            assertThat(withCurrentVersion(updated)).isEqualTo(withCurrentVersion(renewed));
            lease = updated;
        }
    }

    private ObjectNode withCurrentVersion(ObjectNode lease) {
        ObjectNode copy = lease.deepCopy();
        copy.withObjectProperty("metadata").put("resourceVersion",
                leases.storage().get("default", "node-1", "").resourceVersion() + "");
        return copy;
    }

    @Test
    void whatChangesMoreGoesTheGeneralWay() {
        ObjectNode lease = created();
        ObjectNode renewed = renewedAt(lease, now.plusSeconds(10));

        ObjectNode longer = renewed.deepCopy();
        longer.withObjectProperty("spec").put("leaseDurationSeconds", 50);
        assertThat(renew(longer, "kubelet")).isNull();
        ObjectNode labelled = renewed.deepCopy();
        labelled.withObjectProperty("metadata").withObjectProperty("labels").put("a", "c");
        assertThat(renew(labelled, "kubelet")).isNull();
        assertThat(renew(lease, "kubelet")).as("nothing changed").isNull();
        assertThat(renew(renewed, "kubectl")).as("another manager").isNull();
        watched = true;
        assertThat(renew(renewed, "kubelet")).as("a webhook wants to see it").isNull();
        watched = false;
        assertThat(renew(renewed, "kubelet")).isNotNull();
        assertThat(renew(renewedAt(lease, now.plusSeconds(20)), "kubelet")).as("an old version").isNull();
    }
}
