package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Patches of a node's status that change nothing but heartbeats are made on the stored bytes. Nobody may see a difference. */
class HeartbeatTest {
    private static final String NODE = """
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1", "labels": {"a": "b"}},
            "status": {"capacity": {"cpu": "4"}, "addresses": [{"type": "InternalIP", "address": "10.0.0.1"},
            {"type": "Hostname", "address": "node-1"}, {"type": "ExternalIP", "address": "10.0.0.2"}]}}""";
    private static final List<String> TYPES = List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");
    private static final String ORDER = "\"$setElementOrder/conditions\":[{\"type\":\"MemoryPressure\"},"
            + "{\"type\":\"DiskPressure\"},{\"type\":\"PIDPressure\"},{\"type\":\"Ready\"}]";

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** Two servers that get the same requests, of which one goes the general way always. */
    private final class Server {
        private final boolean general;
        private int quick;
        private final AdmissionPlugin plugin = new AdmissionPlugin() {
            @Override
            public String name() {
                return "counting";
            }

            @Override
            public boolean readsObjects(Attributes write) {
                return general;
            }

            @Override
            public void admit(Attributes write) {
                quick += write.object() == null ? 1 : 0;
            }
        };
        private final RegistryInMemory memory = new RegistryInMemory(Set.of("nodes"),
                new AdmissionChain(List.of(plugin)), () -> now);
        private final ServedResource nodes = memory.resource("", "v1", "nodes");

        Server(boolean general) {
            this.general = general;
        }

        private WriteRequest request(String name, String subresource, String manager) {
            return RegistryInMemory.request(name, subresource, manager).named("", name);
        }

        void create() {
            ObjectNode node = JsonReader.read(NODE.getBytes(StandardCharsets.UTF_8), nodes.type()).object();
            memory.registry.create(nodes, node, request("", "", "kubelet"));
        }

        String patch(String subresource, String manager, String patch) {
            Strategy.Target target = subresource.isEmpty() ? Strategy.Target.MAIN : Strategy.Target.STATUS;
            Result.Stored stored = (Result.Stored) memory.registry.patch(nodes, target, PatchType.STRATEGIC,
                    patch.getBytes(StandardCharsets.UTF_8), false, request("node-1", subresource, manager));
            return nodes.form().decode(stored.object()).toPrettyString();
        }
    }

    private final Server quick = new Server(false);
    private final Server general = new Server(true);

    @BeforeEach
    void createNode() {
        quick.create();
        general.create();
        List<String> conditions = TYPES.stream().map(type -> condition(type, now, ",\"status\":\"False\","
                + "\"lastTransitionTime\":\"2026-01-01T00:00:00Z\",\"reason\":\"Fine\",\"message\":\"all is well\""))
                .toList();
        patch("status", "kubelet", status(conditions, ""));
        assertThat(quick.quick).isZero();
    }

    private static String condition(String type, Instant time, String more) {
        return "{\"type\":\"" + type + "\",\"lastHeartbeatTime\":\"" + Timestamps.format(time) + "\"" + more + "}";
    }

    private List<String> beats(List<String> types) {
        return types.stream().map(type -> condition(type, now, "")).toList();
    }

    private static String status(List<String> conditions, String more) {
        return "{\"status\":{\"conditions\":[" + String.join(",", conditions) + "]" + more + "}}";
    }

    /** Both servers have to store the same. */
    private void patch(String subresource, String manager, String patch) {
        assertThat(quick.patch(subresource, manager, patch)).isEqualTo(general.patch(subresource, manager, patch));
    }

    @Test
    void aHeartbeatStoresWhatAnyPatchWould() {
        Random random = new Random(5);
        for (int i = 1; i <= 100; i++) {
            now = now.plus(Duration.ofMillis(random.nextInt(400_000)));
            List<String> types = new ArrayList<>(TYPES);
            types.removeIf(type -> random.nextInt(3) == 0);
            patch("status", "kubelet",
                    status(beats(types.isEmpty() ? TYPES : types), random.nextBoolean() ? "," + ORDER : ""));
            assertThat(quick.quick).isEqualTo(i);
        }
        patch("status", "kubelet", status(
                List.of(condition("Ready", now.plusSeconds(1), ",\"status\":\"False\",\"reason\":\"Fine\"")),
                ",\"addresses\":[{\"type\":\"Hostname\",\"address\":\"node-1\"}]"));
        assertThat(quick.quick).as("it may say what is so already").isEqualTo(101);
        assertThat(general.quick).isZero();
    }

    @Test
    void whoWroteLastComesLastAmongManagers() {
        now = now.plusSeconds(10);
        patch("", "kube-controller-manager", "{\"metadata\":{\"annotations\":{\"a\":\"b\"}}}");
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).isZero();
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).isEqualTo(1);
        now = now.minusSeconds(25);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).as("the clock was set back").isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {
            "{'type':'Ready','lastHeartbeatTime':'T','status':'True'}",
            "{'type':'Ready','lastHeartbeatTime':'T','message':null}",
            "{'type':'Ready','lastHeartbeatTime':null}",
            "{'type':'Ready','status':'False'}",
            "{'type':'New','lastHeartbeatTime':'T','status':'True'}",
            "{'type':'Ready','$patch':'delete'}",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'phase':'Running','images':[",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'addresses':[{'type':'InternalDNS','address':'node-1'}",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'addresses':[{'type':'InternalIP','address':'10.0.0.2'}",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'addresses':[{'type':'Hostname','address':'node-1'},"
                    + "{'type':'InternalIP','address':'10.0.0.1'}",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'capacity':{'cpu':'5'},'images':[",
            "{'type':'Ready','lastHeartbeatTime':'T'}],'$setElementOrder/conditions':[{'type':'Ready'},"
                    + "{'type':'DiskPressure'},{'type':'PIDPressure'},{'type':'MemoryPressure'}"})
    void whatChangesMoreGoesTheGeneralWay(String condition) {
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(List.of(condition.replace('\'', '"').replace("\"T\"",
                "\"" + Timestamps.format(now) + "\"")), ""));
        assertThat(quick.quick).isZero();
    }

    @Test
    void conditionsInAnotherOrderGoTheGeneralWay() {
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(List.of("Ready", "PIDPressure", "DiskPressure")), ""));
        assertThat(quick.quick).isZero();
        String patch = status(beats(List.of("Ready", "DiskPressure")), "," + ORDER);
        assertThatThrownBy(() -> quick.patch("status", "kubelet", patch)).hasMessageContaining("order in patch list");
    }

    /** Addresses of two families have the same type, which is the key by which patches merge them. */
    @Test
    void listsWhoseElementsShareAKeyGoTheGeneralWay() {
        patch("status", "kubelet", "{\"status\":{\"addresses\":[{\"$patch\":\"replace\"},"
                + "{\"type\":\"InternalIP\",\"address\":\"10.0.0.1\"},{\"type\":\"Hostname\",\"address\":\"node-1\"},"
                + "{\"type\":\"InternalIP\",\"address\":\"fd00::1\"}]}}");
        now = now.plusSeconds(10);
        patch("status", "kubelet",
                status(beats(TYPES), ",\"addresses\":[{\"type\":\"Hostname\",\"address\":\"node-1\"}]"));
        assertThat(quick.quick).isZero();
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).as("without addresses").isEqualTo(1);
    }

    @Test
    void timesThatOthersOwnGoTheGeneralWay() {
        now = now.plusSeconds(10);
        patch("status", "somebody", status(beats(List.of("Ready")), ""));
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).isZero();
        now = now.plusSeconds(10);
        patch("status", "kubelet", status(beats(TYPES), ""));
        assertThat(quick.quick).isEqualTo(1);
    }

    @Test
    void aHeartbeatMayRequireTheCurrentResourceVersion() {
        now = now.plusSeconds(300);
        String conditional = "{\"metadata\":{\"resourceVersion\":\""
                + quick.nodes.storage().get("", "node-1", "").resourceVersion() + "\"},"
                + status(beats(TYPES), "").substring(1);

        patch("status", "kubelet", conditional);

        assertThat(quick.quick).isOne();
        assertThatThrownBy(() -> quick.patch("status", "kubelet", conditional))
                .hasMessageContaining("has been modified");
    }
}
