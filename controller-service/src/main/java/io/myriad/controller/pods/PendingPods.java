package io.myriad.controller.pods;

import java.util.Objects;
import java.util.function.ToIntFunction;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.CachedObject;

/** Estimates from a workload's status how many pods its next sync creates or deletes. */
public final class PendingPods implements ToIntFunction<ObjectKey> {
    private final Informer<CachedObject> workloads;
    private final ObjectType type;
    private final String desired;
    private final String current;

    /**
     * @param desired the field of the spec with the desired number of pods
     * @param current the field of the status with their current number
     */
    public PendingPods(Informer<CachedObject> workloads, GroupVersionResource resource, String desired,
            String current) {
        this.workloads = workloads;
        this.type = Objects.requireNonNull(Schema.builtin().resource(resource)).type();
        this.desired = desired;
        this.current = current;
    }

    @Override
    public int applyAsInt(ObjectKey key) {
        CachedObject workload = workloads.get(key);
        if (workload == null) {
            return 0;
        }
        ObjectView view = workload.view(type);
        return (int) Math.abs(view.at("spec").at(desired).integer() - view.at("status").at(current).integer());
    }
}
