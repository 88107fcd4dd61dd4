package io.myriad.controller.volumeattachment;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.codec.ObjectView;

/**
 * The volume fields of a node's status.
 *
 * @param attached {@code volumesAttached}, which the kubelet may mount
 * @param inUse {@code volumesInUse}, which the kubelet has mounted
 */
record NodeVolumes(List<String> attached, List<String> inUse) {
    static final NodeVolumes NONE = new NodeVolumes(List.of(), List.of());

    static NodeVolumes read(ObjectView node) {
        ObjectView status = node.at("status");
        ObjectView attached = status.at("volumesAttached");
        ObjectView inUse = status.at("volumesInUse");
        if (attached.isEmpty() && inUse.isEmpty()) {
            return NONE; // shared by the many nodes without volumes
        }
        List<String> attachedNames = new ArrayList<>();
        attached.forEach(volume -> attachedNames.add(volume.at("name").text()));
        List<String> usedNames = new ArrayList<>();
        inUse.forEach(name -> usedNames.add(name.text()));
        return new NodeVolumes(List.copyOf(attachedNames), List.copyOf(usedNames));
    }
}
