package io.myriad.whatif.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.source.Source;

/** Autoscalers do not run in the copy, but they keep their targets within bounds whatever the metrics. */
record AutoscalerBounds(ApiClient client, WatchedCluster cluster) {
    /** Scales the targets that a change concerns, and returns those that are not among the applied objects. */
    List<Simulator.Applied> enforce(List<Simulator.Applied> applied) {
        Discovery discovery = new Discovery(client, System::nanoTime);
        Set<Key> changed = applied.stream().map(Simulator.Applied::key).collect(Collectors.toSet());
        List<Simulator.Applied> further = new ArrayList<>();
        for (ObjectNode autoscaler : Lists.all(client, ApiPath.of(Resources.HORIZONTAL_POD_AUTOSCALERS), Selection.ALL,
                ApiObject::copy)) {
            JsonNode spec = autoscaler.path("spec");
            GroupVersionKind kind = Key.kindOf(spec.path("scaleTargetRef"));
            Key target = new Key(Key.kindName(kind), Key.of(autoscaler).namespace(),
                    spec.path("scaleTargetRef").path("name").asString(""));
            Discovery.ApiResource resource = Source.isController(target.kind())
                    && (changed.contains(target) || changed.contains(Key.of(autoscaler))) ? discovery.find(kind) : null;
            if (resource != null && scale(ApiPath.of(resource.name()).in(target.namespace()).named(target.name()), spec)
                    && !changed.contains(target)) {
                further.add(new Simulator.Applied(target.toString(), target, resource.name(), Map.of(), false, false,
                        true, false));
            }
        }
        return further;
    }

    private boolean scale(ApiPath target, JsonNode bounds) {
        ObjectNode live = client.find(target);
        int replicas = live == null ? 0 : live.path("spec").path("replicas").asInt(0);
        int bounded = Math.max(bounds.path("minReplicas").asInt(1),
                Math.min(replicas, bounds.path("maxReplicas").asInt(replicas)));
        // An autoscaler leaves a target alone that has been scaled to zero.
        if (replicas == 0 || bounded == replicas) {
            return false;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").put("replicas", bounded);
        cluster.expect(target.resource(), client.patch(target, PatchType.MERGE, patch));
        return true;
    }
}
