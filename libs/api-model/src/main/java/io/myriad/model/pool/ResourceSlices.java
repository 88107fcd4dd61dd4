package io.myriad.model.pool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/** Builds the ResourceSlices in which the drivers of a pool's nodes would publish their devices. */
public final class ResourceSlices {
    /** The API's limit on the devices of one slice. */
    private static final int SLICE_DEVICES_MAX = 128;

    private ResourceSlices() {}

    /**
     * Returns the slices of a node. Their names depend on the devices and on the Node's UID, so that a slice is never
     * updated, only replaced.
     */
    public static List<ObjectNode> of(NodePool pool, String node, String nodeUid) {
        Map<String, List<ObjectNode>> byDriver = new LinkedHashMap<>();
        for (Devices devices : pool.template().devices()) {
            for (int index = 0; index < devices.count(); index++) {
                byDriver.computeIfAbsent(devices.driver(), driver -> new ArrayList<>()).add(device(devices, index));
            }
        }
        List<ObjectNode> slices = new ArrayList<>();
        byDriver.forEach((driver, devices) -> {
            int count = Math.ceilDiv(devices.size(), SLICE_DEVICES_MAX);
            String name = node + "-" + driver + "-" + PoolNodes.digest(pool.name() + " " + nodeUid + " " + devices);
            for (int part = 0; part < count; part++) {
                ObjectNode slice = JsonNodes.FACTORY.objectNode().put("apiVersion", "resource.k8s.io/v1")
                        .put("kind", "ResourceSlice");
                ObjectNode metadata = slice.putObject("metadata").put("name", part == 0 ? name : name + "-" + part);
                metadata.putObject("labels").put(NodePool.LABEL, pool.name());
                metadata.putArray("ownerReferences").addObject().put("apiVersion", "v1").put("kind", "Node")
                        .put("name", node).put("uid", nodeUid).put("controller", true);
                ObjectNode spec = slice.putObject("spec").put("driver", driver).put("nodeName", node);
                spec.putObject("pool").put("name", node).put("generation", 1).put("resourceSliceCount", count);
                spec.putArray("devices").addAll(devices.subList(part * SLICE_DEVICES_MAX,
                        Math.min(devices.size(), (part + 1) * SLICE_DEVICES_MAX)));
                slices.add(slice);
            }
        });
        return slices;
    }

    private static ObjectNode device(Devices devices, int index) {
        ObjectNode device = JsonNodes.FACTORY.objectNode().put("name", devices.name() + "-" + index);
        devices.attributes().forEach((name, attribute) -> {
            ObjectNode typed = device.withObjectProperty("attributes").putObject(name);
            switch (attribute.value()) {
                case Long number -> typed.put(attribute.type(), number);
                case Boolean truth -> typed.put(attribute.type(), truth);
                default -> typed.put(attribute.type(), attribute.value().toString());
            }
        });
        devices.capacity()
                .forEach((name, amount) -> device.withObjectProperty("capacity").putObject(name).put("value", amount));
        return device;
    }
}
