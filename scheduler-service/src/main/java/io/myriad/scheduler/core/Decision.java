package io.myriad.scheduler.core;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceRequirements;

/** The result of a scheduling cycle. */
public sealed interface Decision {
    /**
     * A node was selected.
     *
     * @param evaluated the number of evaluated nodes
     * @param feasible the number of feasible nodes among them
     * @param devices the requirements of the pod's ResourceClaims, with the devices found on the node
     */
    record Scheduled(String node, int evaluated, int feasible, DeviceRequirements devices) implements Decision {
        Scheduled(String node, int evaluated, int feasible) {
            this(node, evaluated, feasible, DeviceRequirements.NONE);
        }
    }

    /**
     * The pod is unschedulable.
     *
     * @param idle an allocated ResourceClaim whose deallocation may make other nodes feasible, or null
     */
    record Unschedulable(Diagnosis diagnosis, @Nullable DeviceClaim idle) implements Decision {
        Unschedulable(Diagnosis diagnosis) {
            this(diagnosis, null);
        }

        /**
         * Returns the message for the pod's condition and event.
         *
         * @param preemption the result of preemption, or empty
         */
        public String message(String preemption) {
            return diagnosis.message(
                    idle == null ? "" : (idle.extended() ? "deletion" : "deallocation") + " of ResourceClaim completed",
                    preemption.isEmpty() ? "" : "preemption: " + preemption);
        }
    }
}
