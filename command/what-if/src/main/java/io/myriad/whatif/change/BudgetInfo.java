package io.myriad.whatif.change;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.model.simulation.Imported;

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

    /** Whether a budget belongs to an operator, which may change it. */
    public static boolean isOfOperator(ObjectView budget) {
        ObjectView metadata = budget.at("metadata");
        return !metadata.at("ownerReferences").isEmpty()
                || metadata.at("annotations").at(Imported.MISSING_OWNER).isPresent();
    }

    public boolean covers(PodInfo pod) {
        return key.namespace().equals(pod.key().namespace()) && selector.matches(pod.labels());
    }
}
