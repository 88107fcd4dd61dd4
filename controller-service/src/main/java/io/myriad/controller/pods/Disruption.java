package io.myriad.controller.pods;

import java.time.Instant;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.model.Pod;

/**
 * The reason and message of a pod's DisruptionTarget condition. The condition is set before the pod is deleted, so that
 * a Job's pod failure policy can ignore the failure.
 */
public record Disruption(String reason, String message) {
    /** Returns the condition to patch into the pod's status. */
    public ObjectNode condition(Pod pod, Instant now) {
        return JsonNodes.FACTORY.objectNode().put("type", "DisruptionTarget")
                .put("observedGeneration", pod.meta().generation()).put("status", "True").put("reason", reason)
                .put("message", message).put("lastTransitionTime", Timestamps.format(now));
    }

    /** Sets the condition and deletes the pod. Does nothing if the pod is already gone. */
    public void evict(Pod pod, ApiClient client, Instant now) {
        ApiPath path = ApiPath.of(Resources.PODS).in(pod.meta().namespace()).named(pod.meta().name());
        ApiErrors.ignoreNotFound(() -> {
            if (!pod.disrupted()) {
                ObjectNode patch = JsonNodes.FACTORY.objectNode();
                patch.putObject("metadata").put("uid", pod.meta().uid());
                patch.putObject("status").putArray("conditions").add(condition(pod, now));
                client.patch(path.sub("status"), PatchType.STRATEGIC, patch);
            }
            client.delete(path, DeleteOptions.ofUid(pod.meta().uid()));
        });
    }
}
