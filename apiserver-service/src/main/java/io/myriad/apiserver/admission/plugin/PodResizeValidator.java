package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.quota.PodResources;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Rejects a resize beyond the capacity of the pod's node. Whether other pods leave enough room is decided by the
 * kubelet.
 */
final class PodResizeValidator implements AdmissionPlugin {
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");

    private final ObjectLookup lookup;

    PodResizeValidator(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public String name() {
        return "PodResizeValidator";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.UPDATE);
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        ObjectNode old = attributes.oldObject();
        if (!attributes.subresource().equals("resize") || pod == null || old == null
                || !attributes.resource().groupResource().equals("pods")) {
            return;
        }
        String node = pod.path("spec").path("nodeName").stringValue("");
        Map<String, Quantity> requests = PodResources.requests(pod.path("spec"));
        boolean same = requests.equals(PodResources.requests(old.path("spec")))
                && PodResources.limits(pod.path("spec")).equals(PodResources.limits(old.path("spec")));
        if (node.isEmpty() || same) {
            return;
        }
        ObjectNode found = node(node);
        if (found == null) {
            throw attributes.forbidden("node \"" + node + "\" not found");
        }
        JsonNode allocatable = found.path("status").path("allocatable");
        List<String> lacking = new ArrayList<>();
        requests.forEach((name, wanted) -> {
            Quantity room = Quantity.parse(allocatable.path(name).asString("0"));
            if ((name.equals("cpu") || name.equals("memory")) && wanted.compareTo(room) > 0) {
                lacking.add(name + ", requested: " + shown(name, wanted) + ", allocatable: " + shown(name, room));
            }
        });
        if (!lacking.isEmpty()) {
            throw attributes.forbidden(
                    "node didn't have enough allocatable resources: " + String.join("; ", lacking));
        }
    }

    private @Nullable ObjectNode node(String name) {
        ObjectNode cached = lookup.cached(NODES, "", name);
        return cached != null ? cached : lookup.current(NODES, "", name);
    }

    private static String shown(String name, Quantity amount) {
        return Long.toString(name.equals("cpu") ? amount.milliValue() : amount.value());
    }
}
