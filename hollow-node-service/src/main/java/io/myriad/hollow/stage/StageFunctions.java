package io.myriad.hollow.stage;

import java.time.InstantSource;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.interpreter.template.GoTemplate;
import io.myriad.interpreter.template.TemplateFunctions;

import static io.myriad.interpreter.template.TemplateFunctions.argument;

/** The functions available in stage templates: the general ones, and KWOK's for the time, nodes and addresses. */
final class StageFunctions implements GoTemplate.Functions {
    private static final JsonNode CONDITIONS = JsonMapper.shared().readTree("""
            [{"type": "Ready", "status": "True", "reason": "KubeletReady",
              "message": "kubelet is posting ready status"},
             {"type": "MemoryPressure", "status": "False", "reason": "KubeletHasSufficientMemory",
              "message": "kubelet has sufficient memory available"},
             {"type": "DiskPressure", "status": "False", "reason": "KubeletHasNoDiskPressure",
              "message": "kubelet has no disk pressure"},
             {"type": "PIDPressure", "status": "False", "reason": "KubeletHasSufficientPID",
              "message": "kubelet has sufficient PID available"},
             {"type": "NetworkUnavailable", "status": "False", "reason": "RouteCreated",
              "message": "RouteController created a route"}]""");

    /** The simulated network addresses of the object being rendered. */
    interface Network {
        /** Returns a node's IPs, primary first. */
        List<String> ofNode(String node);

        /** Returns the IPs of the pod being rendered. */
        List<String> ofPod();

        /** Returns the port of the kubelet API. */
        int kubeletPort();
    }

    /** An instance that only validates function names during parsing. */
    static final StageFunctions NAMES = new StageFunctions(InstantSource.system(), "", new Network() {
        @Override
        public List<String> ofNode(String node) {
            return List.of();
        }

        @Override
        public List<String> ofPod() {
            return List.of();
        }

        @Override
        public int kubeletPort() {
            return 0;
        }
    });

    private final TemplateFunctions functions = new TemplateFunctions();

    /** @param node the node being rendered, or the node of the pod being rendered */
    StageFunctions(InstantSource clock, String node, Network network) {
        functions.add("Now", arguments -> text(Timestamps.formatMicro(clock.instant())));
        functions.add("Version", arguments -> text("myriad"));
        functions.add("NodeConditions", arguments -> CONDITIONS);
        functions.add("NodeName", arguments -> text(node));
        functions.add("NodePort", arguments -> JsonNodes.FACTORY.numberNode(network.kubeletPort()));
        functions.add("NodeIP", arguments -> first(network.ofNode(node)));
        functions.add("NodeIPWith", arguments -> first(network.ofNode(argument(arguments, 0).asString(""))));
        functions.add("NodeIPsWith", arguments -> all(network.ofNode(argument(arguments, 0).asString(""))));
        functions.add("PodIP", arguments -> first(network.ofPod()));
        functions.add("PodIPWith", arguments -> first(podAddresses(arguments, network)));
        functions.add("PodIPsWith", arguments -> all(podAddresses(arguments, network)));
    }

    @Override
    public GoTemplate.@Nullable Function named(String name) {
        return functions.named(name);
    }

    private static JsonNode text(String text) {
        return StringNode.valueOf(text);
    }

    private static JsonNode first(List<String> addresses) {
        return text(addresses.isEmpty() ? "" : addresses.getFirst());
    }

    private static JsonNode all(List<String> addresses) {
        return JsonNodes.FACTORY.arrayNode().addAll(addresses.stream().map(StageFunctions::text).toList());
    }

    /** Returns pod IPs. The arguments are the node name and whether the pod uses the host network. */
    private static List<String> podAddresses(List<JsonNode> arguments, Network network) {
        return GoTemplate.isTrue(argument(arguments, 1))
                ? network.ofNode(argument(arguments, 0).asString(""))
                : network.ofPod();
    }
}
