package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.CachedObject;

import static org.assertj.core.api.Assertions.assertThat;

/** Patches that leave a pod's spec alone take it as it is stored. Nobody may see a difference. */
class StatusPatchTest {
    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": {"app": "web"}},
            "spec": {"nodeName": "node-1", "imagePullSecrets": [{}], "containers": [{"name": "nginx", "image": "nginx",
            "ports": [{"containerPort": 80}, {"containerPort": 80}],
            "resources": {"requests": {"cpu": "0.01"}, "limits": {}}}]},
            "status": {}}""";
    private static final String STATUS = """
            {"phase": "Running", "podIP": "10.128.0.6", "conditions": [{"type": "Ready", "status": "True"}]}""";

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final List<String> admitted = new ArrayList<>();
    /** Writes into what it gets, as plugins may. */
    private final AdmissionPlugin careless = new AdmissionPlugin() {
        @Override
        public String name() {
            return "careless";
        }

        @Override
        public void admit(Attributes write) {
            ObjectNode object = write.object();
            if (object != null && write.subresource().equals("status")) {
                admitted.add(object.toString().replaceAll("\"(name|uid|resourceVersion)\":\"[^\"]*\"", ""));
                object.withObjectProperty("spec").put("hostname", "changed");
            }
        }
    };
    private final RegistryInMemory memory = new RegistryInMemory(Set.of("pods"), new AdmissionChain(List.of(careless)),
            () -> now);
    private final Registry registry = memory.registry;
    private final ServedResource pods = memory.resource("", "v1", "pods");

    /** The stored pod after a patch of its status, with a name and uid that say nothing. */
    private JsonNode patched(String name, PatchType type, String patch) {
        byte[] pod = POD.formatted(name).getBytes(StandardCharsets.UTF_8);
        registry.create(pods, JsonReader.read(pod, pods.type()).object(), RegistryInMemory.request("", "", "creator"));
        now = now.plusSeconds(5);
        CachedObject stored = ((Result.Stored) registry.patch(pods, Strategy.Target.STATUS, type,
                patch.getBytes(StandardCharsets.UTF_8), false, RegistryInMemory.request(name, "status", "kubelet")))
                .object();
        now = now.minusSeconds(5);
        ObjectNode tree = pods.form().decode(stored);
        tree.withObjectProperty("metadata").put("name", "").put("uid", "").put("resourceVersion", "");
        return tree;
    }

    /** A JSON patch takes the general way. */
    @ParameterizedTest
    @ValueSource(strings = {"STRATEGIC", "MERGE"})
    void aStatusPatchStoresWhatAnyPatchWould(PatchType type) {
        JsonNode general = patched("one", PatchType.JSON,
                "[{\"op\": \"replace\", \"path\": \"/status\", \"value\": {\"qosClass\": \"Burstable\", "
                        + STATUS.strip().substring(1) + "}]");
        JsonNode quick = patched("two", type, "{\"status\": " + STATUS + "}");
        assertThat(quick.toString()).isEqualTo(general.toString());
        assertThat(quick.path("spec").has("hostname")).isFalse();
        assertThat(quick.path("metadata").path("managedFields").size()).isEqualTo(2);
        assertThat(admitted.get(1)).isEqualTo(admitted.get(0));
    }

    @Test
    void aStatusPatchThatNamesTheSpecChangesNothingThere() {
        JsonNode alone = patched("one", PatchType.STRATEGIC, "{\"status\": " + STATUS + "}");
        JsonNode both = patched("two", PatchType.STRATEGIC,
                "{\"spec\": {\"hostname\": \"other\"}, \"status\": " + STATUS + "}");
        assertThat(both.toString()).isEqualTo(alone.toString());
    }
}
