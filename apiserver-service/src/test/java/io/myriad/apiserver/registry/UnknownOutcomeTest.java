package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.subresource.PodBinding;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The store applies a write, but its response is lost. The client gets that error, and the write is not repeated. */
class UnknownOutcomeTest {
    private static final Status LOST = new Status(504, StatusReason.TIMEOUT, "outcome unknown", null);

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final Storages storages = new Storages(Schema.builtin(), new StorageKeys("/registry/"), store, Map.of(),
            kind -> Map.of(), new SimpleMeterRegistry());
    private final RegistryInMemory memory = new RegistryInMemory(Set.of("pods"), new AdmissionChain(List.of()),
            InstantSource.system(), storages::builtin);
    private final ServedResource pods = memory.resource("", "v1", "pods");
    private final WriteRequest request = RegistryInMemory.request("web", "", "test");

    @BeforeEach
    void createPod() {
        storages.start();
        memory.registry.create(pods, JsonReader.read(bytes("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "finalizers": ["example.com/first"]},
                "spec": {"containers": [{"name": "web", "image": "web"}]}}"""), pods.type()).object(), request);
        stored();
        store.failAfterNextWrite(new StatusException(LOST));
    }

    @AfterEach
    void close() {
        storages.close();
    }

    @Test
    void updateIsNotReportedAsConflict() {
        ObjectNode pod = stored();
        pod.withObjectProperty("metadata").putObject("labels").put("updated", "true");

        assertOutcomeUnknown(() -> memory.registry.update(pods, Strategy.Target.MAIN, pod, request));

        assertThat(stored().at("/metadata/labels/updated").asString()).isEqualTo("true");
    }

    @Test
    void patchIsAppliedOnce() {
        byte[] append = bytes("""
                [{"op": "add", "path": "/metadata/finalizers/-", "value": "example.com/second"}]""");

        assertOutcomeUnknown(
                () -> memory.registry.patch(pods, Strategy.Target.MAIN, PatchType.JSON, append, false, request));

        assertThat(Metadata.of(stored()).finalizers()).containsExactly("example.com/first", "example.com/second");
    }

    @Test
    void bindingIsNotReportedAsConflict() {
        ObjectNode binding = JsonReader.read(bytes("""
                {"metadata": {"name": "web"}, "target": {"name": "node-1"}}"""), null).object();

        assertOutcomeUnknown(() -> new PodBinding(memory.registry).bind(pods, binding, request));

        assertThat(stored().at("/spec/nodeName").asString()).isEqualTo("node-1");
    }

    private static void assertOutcomeUnknown(Runnable write) {
        assertThatThrownBy(write::run).isInstanceOfSatisfying(StatusException.class,
                failure -> assertThat(failure.status()).isEqualTo(LOST));
    }

    private ObjectNode stored() {
        return pods.form().decode(pods.storage().get("default", "web", ""));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
