package io.myriad.hollow.core;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.Renewal;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Cidr;
import io.myriad.api.value.Timestamps;

/** Builds a kubelet's Node, node status and Lease. */
public final class NodeObjects {
    /** The label that distinguishes simulated nodes from real ones; also the key of their taint. */
    private static final String SIMULATED = "myriad.io/simulated";
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");
    /** The container runtime version. It tells the API server not to connect to the IPs of the node or its pods. */
    private static final String RUNTIME = "hollow://0.1.0";
    private static final long EPHEMERAL_BYTES = 100L << 30;
    /** Type, reason and message of each condition of a healthy node. */
    private static final String[][] CONDITIONS = {
            {"MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"},
            {"DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"},
            {"PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"},
            {"Ready", "KubeletReady", "kubelet is posting ready status"}};
    /** Format string of a node's Lease. Its arguments are the node's name and UID, the duration and the renew time. */
    private static final String LEASE = """
            {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"%1$s","namespace":"kube-node-lease",\
            "ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"%1$s","uid":"%2$s"}]},\
            "spec":{"holderIdentity":"%1$s","leaseDurationSeconds":%3$d,"renewTime":"%4$s"}}""";
    private static final Renewal RENEWAL = new Renewal(Schema.builtin().type("io.k8s.api.coordination.v1.Lease"),
            "spec",
            "renewTime");

    private NodeObjects() {}

    /** Builds the Node that a kubelet registers. */
    static ObjectNode node(NodeProfile profile, String name, int index, Instant now) {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Node");
        ObjectNode metadata = node.putObject("metadata").put("name", name);
        metadata.putObject("labels").put("beta.kubernetes.io/arch", "amd64").put("beta.kubernetes.io/os", "linux")
                .put("kubernetes.io/arch", "amd64").put("kubernetes.io/hostname", name)
                .put("kubernetes.io/os", "linux").put("node.kubernetes.io/instance-type", "hollow")
                .put("beta.kubernetes.io/instance-type", "hollow").put(SIMULATED, "true");
        metadata.putObject("annotations").put("volumes.kubernetes.io/controller-managed-attach-detach", "true");
        List<Cidr> ranges = profile.podRanges(index);
        ObjectNode spec = node.putObject("spec").put("podCIDR", ranges.getFirst().toString());
        ranges.stream().map(Cidr::toString).forEach(spec.putArray("podCIDRs")::add);
        if (profile.tainted()) {
            spec.putArray("taints").addObject().put("key", SIMULATED).put("value", "true").put("effect", "NoSchedule");
        }
        ObjectNode status = node.putObject("status");
        for (String list : new String[]{"capacity", "allocatable"}) {
            status.putObject(list).put("cpu", cpu(profile.milliCpu()))
                    .put("ephemeral-storage", Long.toString(EPHEMERAL_BYTES)).put("hugepages-1Gi", "0")
                    .put("hugepages-2Mi", "0").put("memory", profile.memoryBytes() / 1024 + "Ki")
                    .put("pods", Integer.toString(profile.pods()));
        }
        conditions(status, true, now);
        ArrayNode addresses = status.putArray("addresses");
        machine(addresses, name, Addresses.ofNode(index, ranges));
        kubelet(profile, addresses, status);
        String machine = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        status.putObject("nodeInfo").put("machineID", machine.replace("-", "")).put("systemUUID", machine)
                .put("bootID", machine).put("kernelVersion", System.getProperty("os.version", "unknown"))
                .put("osImage", "Myriad hollow node").put("containerRuntimeVersion", RUNTIME)
                .put("kubeletVersion", NodeProfile.KUBELET_VERSION).put("kubeProxyVersion", "")
                .put("operatingSystem", "linux").put("architecture", "amd64");
        return node;
    }

    /**
     * Returns a strategic merge patch that adds the simulated-node label and taint to an existing Node; empty if it has
     * them. Changes by other clients are preserved.
     */
    public static ObjectNode missing(JsonNode existing, JsonNode registered) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        if (!existing.path("metadata").path("labels").has(SIMULATED)) {
            patch.putObject("metadata").putObject("labels").put(SIMULATED, "true");
        }
        JsonNode taints = registered.path("spec").path("taints");
        if (!taints.isMissingNode() && existing.path("spec").path("taints").valueStream()
                .noneMatch(taint -> taint.path("key").asString("").equals(SIMULATED))) {
            patch.putObject("spec").set("taints", taints);
        }
        return patch;
    }

    private static void machine(ArrayNode addresses, String name, List<String> hostAddresses) {
        hostAddresses.forEach(address -> addresses.addObject().put("type", "InternalIP").put("address", address));
        addresses.addObject().put("type", "Hostname").put("address", name);
    }

    /** Adds the address and port of the kubelet API. The node's other addresses are simulated and unreachable. */
    private static void kubelet(NodeProfile profile, ArrayNode addresses, ObjectNode status) {
        if (!profile.kubeletHost().isEmpty()) {
            addresses.addObject().put("type", "InternalDNS").put("address", profile.kubeletHost());
        }
        status.putObject("daemonEndpoints").putObject("kubeletEndpoint").put("Port", profile.kubeletPort());
    }

    private static String cpu(long milli) {
        return milli % 1000 == 0 ? Long.toString(milli / 1000) : milli + "m";
    }

    /**
     * Returns the status of a healthy node as a strategic merge patch.
     *
     * @param transitioned whether the conditions have changed, so that {@code lastTransitionTime} is set too
     */
    static ObjectNode heartbeat(NodeProfile profile, String name, List<String> hostAddresses, boolean transitioned,
            Instant now) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode status = patch.putObject("status");
        conditions(status, transitioned, now);
        status.putObject("nodeInfo").put("containerRuntimeVersion", RUNTIME); // the Node may have been created by a user
        ArrayNode addresses = status.putArray("addresses");
        if (hostAddresses.stream().anyMatch(address -> address.contains(":"))) {
            // Addresses are merged by type, which fails for two of one type. Kubelets replace the list too.
            addresses.addObject().put("$patch", "replace");
            machine(addresses, name, hostAddresses);
        }
        kubelet(profile, addresses, status);
        return patch;
    }

    private static void conditions(ObjectNode status, boolean transitioned, Instant now) {
        ArrayNode conditions = status.putArray("conditions");
        for (String[] condition : CONDITIONS) {
            ObjectNode one = conditions.addObject().put("type", condition[0])
                    .put("status", statusOf(condition[0]))
                    .put("lastHeartbeatTime", Timestamps.format(now));
            if (transitioned) {
                one.put("lastTransitionTime", Timestamps.format(now));
            }
            one.put("reason", condition[1]).put("message", condition[2]);
        }
    }

    /** Whether an existing Node's status equals the {@link #heartbeat} of the registered Node, ignoring timestamps. */
    public static boolean isAsReported(JsonNode existing, JsonNode registered) {
        for (String field : new String[]{"addresses", "daemonEndpoints"}) {
            if (!existing.path("status").path(field).equals(registered.path("status").path(field))) {
                return false;
            }
        }
        return hasReportedConditions(ObjectView.of(existing));
    }

    /** Whether a Node's conditions equal those that {@link #heartbeat} reports. */
    public static boolean hasReportedConditions(ObjectBytes node) {
        return hasReportedConditions(node.view(NODE));
    }

    private static boolean hasReportedConditions(ObjectView node) {
        int found = 0;
        for (ObjectView condition : node.at("status").at("conditions")) {
            String type = condition.at("type").text();
            for (String[] reported : CONDITIONS) {
                if (reported[0].equals(type) && statusOf(type).equals(condition.at("status").text())) {
                    found++;
                }
            }
        }
        return found == CONDITIONS.length;
    }

    private static String statusOf(String condition) {
        return condition.equals("Ready") ? "True" : "False";
    }

    /** Builds a new Lease for the node, as JSON. */
    static byte[] lease(NodeProfile profile, String name, String nodeUid, Instant now) {
        return LEASE.formatted(name, nodeUid, profile.leaseDurationSeconds(), Timestamps.formatMicro(now))
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the Lease with only {@code renewTime} changed. A kubelet sends the same, and it is the cheapest update
     * for the API server.
     */
    static byte[] renewed(byte[] lease, Instant now) {
        return RENEWAL.with(lease, now);
    }
}
