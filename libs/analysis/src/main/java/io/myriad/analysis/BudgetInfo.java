package io.myriad.analysis;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;

/** The state of a PodDisruptionBudget. */
public record BudgetInfo(ObjectKey key, String version, LabelSelector selector, long allowed) {
    public static BudgetInfo of(ApiObject object) {
        JsonNode status = object.tree().path("status");
        return new BudgetInfo(new ObjectKey(object.namespace(), object.name()), object.resourceVersion(),
                LabelSelector.of(object.tree().path("spec").get("selector")),
                status.path("disruptionsAllowed").asLong(0));
    }

    public boolean covers(PodInfo pod) {
        return key.namespace().equals(pod.key().namespace()) && selector.matches(pod.labels());
    }
}
