package io.myriad.hollow.node;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.hollow.model.NodeAddresses;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.NodeResources;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.NodeState.VersionOrigin;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * The status that a kubelet reports for a Node: what the Node has, with the missing parts filled in.
 *
 * @param resources the completed resources
 * @param hostAddresses the node's IP addresses
 * @param outdatedVersion a kubelet version from before an upgrade, which is replaced like a missing one; or empty
 */
record NodeStatus(NodeProfile profile, NodeState node, NodeResources resources, List<String> hostAddresses,
        String outdatedVersion) {
    /** The fields of {@code nodeInfo} that are filled in if they are empty. */
    static final List<String> INFO_FIELDS = List.of("machineID", "systemUUID", "bootID", "kernelVersion", "osImage",
            "kubeletVersion", "operatingSystem", "architecture");
    private static final String RUNTIME = SimulatedNodes.RUNTIME_PREFIX + "0.1.0";
    private static final List<String> OWN_VERSIONS = KubernetesVersion.SUPPORTED.stream()
            .map(KubernetesVersion::gitVersion).toList();
    /** The features that a node must declare for the scheduler to place pods that use them. */
    private static final List<Feature> FEATURES = List.of(Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING,
            Feature.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS, Feature.RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS);

    /** Whether the Node's status names this process as its kubelet. */
    static boolean namesThisProcess(NodeProfile profile, NodeState node) {
        String host = node.addresses().entries().stream().filter(NodeStatus::isDns).map(NodeAddresses.Entry::address)
                .findFirst().orElse("");
        return node.reported().simulated() && node.reported().kubeletPort() == profile.kubeletPort()
                && host.equals(profile.kubeletHost());
    }

    /**
     * Tells who has set a Node's version. A simulator's is that of a supported release, and comes with a system UUID that
     * is derived from the Node's identity alone.
     */
    static VersionOrigin versionOrigin(ObjectView metadata, ObjectView info) {
        if (!OWN_VERSIONS.contains(info.at("kubeletVersion").text())) {
            return VersionOrigin.OTHER;
        }
        String name = metadata.at("name").text();
        String machine = info.at("systemUUID").text();
        return machine.equals(uuid(name))
                ? VersionOrigin.REGISTRATION
                : machine.equals(uuid(name + metadata.at("uid").text()))
                        ? VersionOrigin.COMPLETION
                        : VersionOrigin.OTHER;
    }

    private static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private boolean lacks(String infoField) {
        return !node.reported().info().contains(infoField)
                || (infoField.equals("kubeletVersion") && node.reported().version().equals(outdatedVersion));
    }

    private List<String> declaredFeatures() {
        Features enabled = profile.features();
        return enabled.isEnabled(Feature.NODE_DECLARED_FEATURES)
                ? FEATURES.stream().filter(enabled::isEnabled).map(Feature::gate).toList()
                : List.of();
    }

    private static boolean isDns(NodeAddresses.Entry entry) {
        return entry.type().equals(NodeAddresses.INTERNAL_DNS);
    }

    /** Whether the Node has all parts of this status, apart from the conditions. */
    boolean isComplete() {
        NodeState.Reported reported = node.reported();
        return resources.equals(node.resources()) && namesThisProcess(profile, node) && !reported.pending()
                && reported.info().size() == INFO_FIELDS.size() && !lacks("kubeletVersion")
                && reported.features().containsAll(declaredFeatures())
                && addresses().equals(node.addresses().entries());
    }

    /**
     * Adds the parts that the Node lacks, apart from the conditions.
     *
     * @param patch whether {@code status} is part of a strategic merge patch rather than of a manifest
     */
    void complete(ObjectNode status, boolean patch) {
        changes(node.resources().capacity(), resources.capacity(), status.withObject("capacity"));
        changes(node.resources().allocatable(), resources.allocatable(), status.withObject("allocatable"));
        ArrayNode addresses = status.putArray("addresses");
        if (patch) {
            // Addresses are merged by type, which fails for two of one type. Kubelets replace the list too.
            addresses.addObject().put("$patch", "replace");
        }
        addresses().forEach(entry -> addresses.addObject().put("type", entry.type()).put("address", entry.address()));
        status.putObject("daemonEndpoints").putObject("kubeletEndpoint").put("Port", profile.kubeletPort());
        ObjectNode info = status.withObject("nodeInfo").put("containerRuntimeVersion", RUNTIME);
        Map<String, String> defaults = defaultInfo();
        INFO_FIELDS.stream().filter(this::lacks)
                .forEach(field -> info.put(field, defaults.get(field)));
        Set<String> features = new TreeSet<>(declaredFeatures());
        features.addAll(node.reported().features());
        features.forEach(feature -> status.withArrayProperty("declaredFeatures").add(feature));
        if (node.reported().pending()) {
            status.put("phase", "Running");
        }
    }

    private static void changes(Map<String, Quantity> before, Map<String, Quantity> after, ObjectNode list) {
        before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(list::putNull);
        after.forEach((name, amount) -> {
            if (!amount.equals(before.get(name))) {
                list.put(name, amount.canonical());
            }
        });
    }

    private Map<String, String> defaultInfo() {
        // Only a Node that the simulator registers has no UID yet. The default pool recognizes its Nodes by the result.
        // Another Node that has a version gets a different UUID, so that versionOrigin never takes it for the simulator's.
        String machine = uuid(node.name() + node.uid() + (node.uid().isEmpty() ? "" : node.reported().version()));
        return Map.of("machineID", machine.replace("-", ""), "systemUUID", machine, "bootID", machine,
                "kernelVersion", System.getProperty("os.version", "unknown"), "osImage", "Myriad hollow node",
                "kubeletVersion", profile.features().version().gitVersion(), "operatingSystem", node.os(),
                "architecture", node.architecture());
    }

    /**
     * Returns the Node's addresses and the missing ones. The first InternalDNS address is always the host of the kubelet
     * API, so that no client takes an address from a manifest for it.
     */
    private List<NodeAddresses.Entry> addresses() {
        List<NodeAddresses.Entry> entries = new ArrayList<>(node.addresses().entries());
        for (int i = 0; i < hostAddresses.size(); i++) {
            NodeAddresses.Entry own = new NodeAddresses.Entry(NodeAddresses.INTERNAL_IP, hostAddresses.get(i));
            if (!entries.contains(own)) {
                entries.add(Math.min(i, entries.size()), own);
            }
        }
        if (entries.stream().noneMatch(entry -> entry.type().equals(NodeAddresses.HOSTNAME))) {
            entries.add(new NodeAddresses.Entry(NodeAddresses.HOSTNAME, node.name()));
        }
        if (profile.kubeletHost().isEmpty()) {
            entries.removeIf(NodeStatus::isDns);
            return entries;
        }
        int first = 0;
        while (first < entries.size() && !isDns(entries.get(first))) {
            first++;
        }
        if (first < entries.size() && node.reported().simulated()) {
            entries.remove(first); // the host of the process that wrote the status
        }
        entries.add(first, new NodeAddresses.Entry(NodeAddresses.INTERNAL_DNS, profile.kubeletHost()));
        return entries.stream().distinct().toList();
    }

    /**
     * Adds conditions with a new heartbeat.
     *
     * @param changed selects the conditions that also get a new transition time
     */
    static void conditions(ObjectNode status, NodeHealth health, Predicate<NodeHealth.Condition> changed, Instant now) {
        ArrayNode conditions = status.putArray("conditions");
        String time = Timestamps.format(now);
        for (NodeHealth.Condition condition : health.conditions()) {
            ObjectNode one = conditions.addObject().put("type", condition.type()).put("status", condition.status())
                    .put("lastHeartbeatTime", time);
            if (changed.test(condition)) {
                one.put("lastTransitionTime", time);
            }
            one.put("reason", condition.reason()).put("message", condition.message());
        }
    }
}
