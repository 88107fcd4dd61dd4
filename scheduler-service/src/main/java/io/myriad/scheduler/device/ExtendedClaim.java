package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.scheduler.model.ExtendedRequest;
import io.myriad.scheduler.model.Pod;

/**
 * The ResourceClaim generated for a pod that requests extended resources backed by DeviceClasses. Containers that run
 * sequentially share devices.
 *
 * @param spec the claim to create
 * @param mappings the mappings from container resources to requests, for the pod's status
 */
public record ExtendedClaim(DeviceClaim claim, ObjectNode spec, ArrayNode mappings) {
    /** The annotation that marks an extended resource claim. */
    public static final String ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

    /** A request in the claim, which several containers may share. */
    private record Asked(int index, String name, String className, long count) {}

    /** @param classes the DeviceClass of each extended resource that the node does not advertise */
    static ExtendedClaim of(Pod pod, Map<String, DeviceClass> classes) {
        ArrayNode mappings = JsonNodes.FACTORY.arrayNode();
        Map<String, Asked> requests = new TreeMap<>();
        new TreeMap<>(classes).forEach((resource, type) -> {
            List<ExtendedRequest> uses = pod.template().extended().stream()
                    .filter(use -> use.resource().equals(resource)).toList();
            List<Asked> lasting = new ArrayList<>();
            for (ExtendedRequest use : uses) {
                if (!use.initContainer()) {
                    Asked asked = asked(use, type, use.count());
                    lasting.add(asked);
                    requests.put(asked.name, asked);
                    map(mappings, use, asked.name);
                }
            }
            brief(uses, lasting, type, requests, mappings);
        });
        ObjectNode claim = JsonNodes.FACTORY.objectNode().put("apiVersion", "resource.k8s.io/v1").put("kind",
                "ResourceClaim");
        ObjectNode metadata = claim.putObject("metadata").put("generateName", pod.name() + "-extended-resources-")
                .put("namespace", pod.namespace());
        metadata.putObject("annotations").put(ANNOTATION, "true");
        metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Pod")
                .put("name", pod.name()).put("uid", pod.uid()).put("controller", true);
        ArrayNode list = claim.putObject("spec").putObject("devices").putArray("requests");
        requests.values().forEach(asked -> list.addObject().put("name", asked.name).putObject("exactly")
                .put("deviceClassName", asked.className).put("allocationMode", "ExactCount")
                .put("count", asked.count));
        return new ExtendedClaim(DeviceClaim.read(claim), claim, mappings);
    }

    /**
     * Maps regular init containers to the devices of later long-running containers, and adds one shared request for the
     * largest shortfall.
     */
    private static void brief(List<ExtendedRequest> uses, List<Asked> lasting, DeviceClass type,
            Map<String, Asked> requests, ArrayNode mappings) {
        Asked most = null;
        List<ObjectNode> own = new ArrayList<>();
        for (ExtendedRequest use : uses) {
            long there = 0;
            for (Asked asked : use.initContainer() ? lasting : List.<Asked>of()) {
                if (asked.index >= use.index() && there < use.count()) {
                    there += asked.count;
                    map(mappings, use, asked.name);
                }
            }
            if (use.initContainer() && there < use.count()) {
                Asked more = asked(use, type, use.count() - there);
                most = most == null || most.count < more.count ? more : most;
                own.add(map(mappings, use, more.name));
            }
        }
        if (most != null) {
            requests.put(most.name, most);
            for (ObjectNode mapping : own) {
                mapping.put("requestName", most.name);
            }
        }
    }

    private static Asked asked(ExtendedRequest use, DeviceClass type, long count) {
        return new Asked(use.index(), "container-" + use.index() + "-request-" + use.place(), type.name(), count);
    }

    private static ObjectNode map(ArrayNode mappings, ExtendedRequest use, String request) {
        return mappings.addObject().put("containerName", use.container()).put("resourceName", use.resource())
                .put("requestName", request);
    }
}
