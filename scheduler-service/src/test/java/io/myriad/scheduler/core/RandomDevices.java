package io.myriad.scheduler.core;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;

/** A small cluster with devices of all kinds, and pods with claims for them. The same seed makes the same. */
final class RandomDevices {
    static final int PODS = 40;
    private static final String GROUP = "/apis/resource.k8s.io/v1/";

    private final Random random;
    private final Map<String, List<ObjectNode>> objects = new TreeMap<>();
    private final int nodes;

    RandomDevices(long seed) {
        this.random = new Random(seed);
        this.nodes = 2 + random.nextInt(5);
        add("/api/v1/namespaces", "{apiVersion: v1, kind: Namespace, metadata: {name: default}}");
        for (int i = 0; i < nodes; i++) {
            add("/api/v1/nodes",
                    """
                            {apiVersion: v1, kind: Node, metadata: {name: node-%d, labels: {zone: z%d}}, status: {allocatable: {cpu: '8',
                             memory: 8Gi, pods: '99'%s}}}"""
                            .formatted(i, i % 2, oneOf("", "", ", example.com/big: '2'")));
            if (random.nextInt(6) > 0) {
                pool("local-" + i, "nodeName: node-" + i);
            }
        }
        pool("zonal",
                "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [z1]}]}]}");
        pool("network", "allNodes: true");
        partitions();
        deviceClass("any", "device.driver == \"d\"", "");
        deviceClass("big", "device.driver == \"d\" && device.attributes[\"d\"].cores >= 4",
                ", extendedResourceName: example.com/big, config: [{opaque: {driver: d, parameters: {a: b}}}]");
        deviceClass("slow", "\"kind\" in device.attributes[\"d\"] && device.attributes[\"d\"].kind == \"k1\"", "");
        if (random.nextInt(3) == 0) {
            add(GROUP + "devicetaintrules",
                    """
                            {apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule, metadata: {name: r}, spec: {deviceSelector: {driver: d,
                             device: gpu-1}, taint: {key: worn, effect: NoSchedule}}}""");
        }
        for (int i = 0; i < PODS; i++) {
            claim(i);
        }
    }

    /** All objects by the path of their list. */
    Map<String, List<ObjectNode>> objects() {
        return objects;
    }

    /** A pod that uses the claim of this number. Every fourth has none, and asks for extended resources. */
    ObjectNode pendingPod(int number) {
        if (number % 4 == 3) {
            return yaml(
                    """
                            {apiVersion: v1, kind: Pod, metadata: {namespace: default, name: pod-%1$d, uid: uid-%1$d}, spec: {schedulerName:
                             default-scheduler, priority: 0, initContainers: [%2$s, %3$s], containers: [%4$s, %5$s]}, status: {phase:
                             Pending}}"""
                            .formatted(number, container("a", ""), container("b", oneOf("", "restartPolicy: Always, ")),
                                    container("c", ""), container("d", "")));
        }
        return yaml(
                """
                        {apiVersion: v1, kind: Pod, metadata: {namespace: default, name: pod-%1$d, uid: uid-%1$d}, spec: {schedulerName:
                         default-scheduler, priority: 0, resourceClaims: [{name: c, resourceClaimName: claim-%1$d}], containers: [{name: a,
                         image: a, resources: {claims: [{name: c}]}}]}, status: {phase: Pending}}"""
                        .formatted(number));
    }

    private String container(String name, String more) {
        return "{name: %s, %simage: a, resources: {requests: {cpu: 1m%s%s}}}".formatted(name, more,
                oneOf("", ", example.com/big: '1'", ", example.com/big: '2'"),
                oneOf("", "", ", deviceclass.resource.kubernetes.io/any: '1'"));
    }

    ObjectNode claimOf(int number) {
        return objects.get(GROUP + "resourceclaims").get(number);
    }

    private static ObjectNode yaml(String text) {
        return YamlReader.read(text.getBytes(StandardCharsets.UTF_8));
    }

    private void add(String path, String text) {
        objects.computeIfAbsent(path, any -> new ArrayList<>()).add(yaml(text));
    }

    private void deviceClass(String name, String selector, String more) {
        add(GROUP + "deviceclasses",
                """
                        {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: %s}, spec: {selectors: [{cel: {expression:
                         '%s'}}]%s}}"""
                        .formatted(name, selector, more));
    }

    private String oneOf(String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    /** One or two slices; sometimes one is still missing, or an old one is left. */
    private void pool(String name, String nodesOfPool) {
        int slices = 1 + random.nextInt(2);
        boolean incomplete = random.nextInt(8) == 0;
        for (int i = 0; i < slices; i++) {
            List<String> devices = new ArrayList<>();
            for (int d = random.nextInt(4); d > 0; d--) {
                devices.add(device("gpu-" + (3 * i + d)));
            }
            slice(name + "-" + i, name, nodesOfPool, random.nextInt(8) == 0 ? 1 : 2, incomplete ? slices + 1 : slices,
                    "devices: " + devices);
        }
    }

    private void slice(String name, String pool, String nodesOfPool, int generation, int count, String content) {
        add(GROUP + "resourceslices",
                """
                        {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: %s}, spec: {driver: d, %s, pool: {name: %s,
                         generation: %d, resourceSliceCount: %d}, %s}}"""
                        .formatted(name, nodesOfPool, pool, generation, count,
                                content));
    }

    private String device(String name) {
        String more = oneOf("", "", ", taints: [{key: worn, value: v, effect: NoSchedule}]",
                ", taints: [{key: worn, effect: NoExecute}]", ", taints: [{key: worn, effect: None}]");
        String capacity = oneOf("value: 8Gi", "value: 4Gi",
                "value: 8Gi, requestPolicy: {default: 2Gi, validRange: {min: 1Gi, "
                        + "step: 1Gi, max: 4Gi}}",
                "value: 8Gi, requestPolicy: {default: 1Gi, validValues: [1Gi, 3Gi]}");
        String shared = capacity.contains("Policy") || random.nextInt(4) == 0 ? ", allowMultipleAllocations: true" : "";
        return "{name: %s, attributes: {cores: {int: %d}, kind: {string: k%d}, other.example/numa: {int: %d}}, capacity: "
                .formatted(name, 1 << random.nextInt(4), random.nextInt(2), random.nextInt(3))
                + "{memory: {" + capacity + "}}" + shared + more + "}";
    }

    /** A card that can be cut into halves or used as a whole. */
    private void partitions() {
        slice("parts-counters", "parts", "allNodes: true", 1, 2,
                "sharedCounters: [{name: card, counters: {memory: {value: 16Gi}}}]");
        String part = "{name: %s, attributes: {cores: {int: %d}, kind: {string: k0}}, %s, consumesCounters: [{counterSet: "
                + "card, counters: {memory: {value: %s}}}]}";
        slice("parts-devices", "parts", "perDeviceNodeSelection: true", 1, 2,
                "devices: " + List.of(part.formatted("whole", 8, "allNodes: true", "16Gi"),
                        part.formatted("half-0", 4, "nodeName: node-0", "8Gi"),
                        part.formatted("half-1", 4, "allNodes: true", "8Gi")));
    }

    private void claim(int number) {
        List<String> requests = new ArrayList<>();
        for (int i = 0; i <= random.nextInt(3); i++) {
            requests.add(random.nextInt(4) == 0
                    ? "{name: r%d, firstAvailable: [{name: s0, %s}, {name: s1, %s}]}".formatted(i, asked(), asked())
                    : "{name: r%d, exactly: {%s%s}}".formatted(i, asked(),
                            random.nextInt(12) == 0 ? ", adminAccess: true" : ""));
        }
        String constraints = oneOf("", "", "", ", constraints: [{matchAttribute: d/cores}]",
                ", constraints: [{distinctAttribute: other.example/numa}]",
                ", constraints: [{requests: [r0], matchAttribute: other.example/numa}, {distinctAttribute: d/cores}]");
        String config = oneOf("", "", ", config: [{requests: [r0], opaque: {driver: d, parameters: {c: d}}}]",
                ", config: [{opaque: {driver: d, parameters: {c: d}}}]");
        String status = random.nextInt(5) == 0 ? allocation() : "";
        add(GROUP + "resourceclaims",
                """
                        {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {namespace: default, name: claim-%1$d, uid:
                         claim-uid-%1$d, resourceVersion: '1'}, spec: {devices: {requests: %2$s%3$s%4$s}}, status: {%5$s}}"""
                        .formatted(number, requests,
                                constraints, config, status));
    }

    private String asked() {
        String mode = random.nextInt(8) == 0
                ? "allocationMode: All"
                : "allocationMode: ExactCount, count: " + (1 + random.nextInt(3) / 2 + random.nextInt(2));
        return "deviceClassName: " + oneOf("any", "any", "any", "big", "slow") + ", " + mode
                + oneOf("", "", ", tolerations: [{key: worn, operator: Exists}]",
                        ", tolerations: [{operator: Equal, key: worn, value: v, effect: NoSchedule}]")
                + oneOf("", "", ", selectors: [{cel: {expression: 'device.attributes[\"d\"].cores > 1'}}]",
                        ", selectors: [{cel: {expression: 'device.capacity[\"d\"].memory.isGreaterThan(quantity(\"5Gi\"))'}}]")
                + oneOf("", "", "", ", capacity: {requests: {memory: %dGi}}".formatted(1 + random.nextInt(5)));
    }

    /** Devices that the claim has already, on a node that is there or not. */
    private String allocation() {
        int node = random.nextInt(nodes + 1);
        return """
                allocation: {devices: {results: [{request: r0, driver: d, pool: local-%1$d, device: gpu-%2$d}]}, nodeSelector:
                 {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-%1$d]}]}]}}%3$s"""
                .formatted(node, 1 + random.nextInt(4),
                        oneOf("", ", reservedFor: [{resource: pods, name: other, uid: other}]"));
    }
}
