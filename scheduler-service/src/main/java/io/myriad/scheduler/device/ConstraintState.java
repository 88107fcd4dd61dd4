package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;

/** Tracks a claim's constraint during allocation: the attribute values of the devices chosen so far. */
final class ConstraintState {
    private static final Set<String> COMPARABLE = Set.of("string", "int", "bool", "version");

    private final DeviceClaim.Constraint constraint;
    private final List<JsonNode> values = new ArrayList<>();

    ConstraintState(DeviceClaim.Constraint constraint) {
        this.constraint = constraint;
    }

    /** Adds a device. Returns false if that would violate the constraint. */
    boolean add(DeviceClaim.Request request, DeviceClaim.Alternative asked, Device device) {
        if (!constraint.isAbout(request, asked)) {
            return true;
        }
        JsonNode value = device.attribute(constraint.attribute());
        if (value == null || !values.isEmpty() && (value.propertyNames().stream().noneMatch(COMPARABLE::contains)
                || constraint.distinct() == values.contains(value))) {
            return false;
        }
        values.add(value);
        return true;
    }

    /** Removes the device that was added last. */
    void remove(DeviceClaim.Request request, DeviceClaim.Alternative asked) {
        if (constraint.isAbout(request, asked)) {
            values.removeLast();
        }
    }
}
