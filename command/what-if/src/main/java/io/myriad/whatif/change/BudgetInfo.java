package io.myriad.whatif.change;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;

/** The state of a PodDisruptionBudget. */
public record BudgetInfo(ObjectKey key, LabelSelector selector, long allowed) {
    public static BudgetInfo of(ApiObject object) {
        return of(new ObjectKey(object.namespace(), object.name()), Views.of(object));
    }

    public static BudgetInfo of(ObjectKey key, ObjectView budget) {
        ObjectView selector = budget.at("spec").at("selector");
        return new BudgetInfo(key,
                LabelSelector.of(selector.isPresent() ? selector.tree() : null),
                budget.at("status").at("disruptionsAllowed").integer());
    }

    public boolean covers(PodInfo pod) {
        return key.namespace().equals(pod.key().namespace()) && selector.matches(pod.labels());
    }
}
