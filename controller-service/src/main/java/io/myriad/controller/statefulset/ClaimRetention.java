package io.myriad.controller.statefulset;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.model.Pod;

/**
 * A StatefulSet's {@code persistentVolumeClaimRetentionPolicy}. It is implemented with owner references: the garbage
 * collector deletes a claim that is owned by the StatefulSet, or by a pod that is being scaled down.
 *
 * @param whenDeleted whether {@code whenDeleted} is Delete
 * @param whenScaled whether {@code whenScaled} is Delete
 */
record ClaimRetention(boolean whenDeleted, boolean whenScaled) {
    static ClaimRetention of(JsonNode policy) {
        return new ClaimRetention(policy.path("whenDeleted").asString("").equals("Delete"),
                policy.path("whenScaled").asString("").equals("Delete"));
    }

    /** Whether a claim is stale: still owned by a previous pod of this name, and about to be garbage-collected. */
    boolean isStale(List<OwnerReference> owners, String pod) {
        return whenScaled && owners.stream().anyMatch(owner -> isPod(owner, pod));
    }

    /**
     * Whether a claim's owner references match the policy. A claim that appears to belong to another object counts as
     * matching.
     *
     * @param condemned whether the pod is being scaled down
     */
    boolean fits(List<OwnerReference> owners, ObjectReference set, Pod pod, boolean condemned) {
        boolean bySet = false;
        boolean byPod = false;
        boolean controlled = true;
        for (OwnerReference owner : owners) {
            boolean isSet = isSet(owner, set);
            if (isSet && !owner.uid().equals(set.uid())
                    || isPod(owner, pod.meta().name()) && !owner.uid().equals(pod.meta().uid())) {
                return true; // owned by a previous StatefulSet or pod of this name
            }
            bySet |= owner.uid().equals(set.uid());
            byPod |= owner.uid().equals(pod.meta().uid());
            controlled &= owner.controller() || !isSet && !isPod(owner, pod.meta().name());
        }
        if (hasUnexpectedController(owners, set, pod)) {
            return !bySet && !byPod;
        }
        return controlled && bySet == wantsSet(condemned) && byPod == wantsPod(condemned);
    }

    /** Returns a claim's desired owner references, given its current ones. */
    List<OwnerReference> owners(List<OwnerReference> owners, ObjectReference set, Pod pod, boolean condemned) {
        List<OwnerReference> wanted = new ArrayList<>(owners);
        wanted.removeIf(owner -> isSet(owner, set) || isPod(owner, pod.meta().name()));
        if (!hasUnexpectedController(owners, set, pod)) {
            if (wantsSet(condemned)) {
                wanted.add(controller(set));
            }
            if (wantsPod(condemned)) {
                wanted.add(controller(pod.reference()));
            }
        }
        return wanted;
    }

    /** Returns the owner references of a new claim. */
    List<OwnerReference> owners(ObjectReference set) {
        return whenDeleted ? List.of(controller(set)) : List.of();
    }

    /** Whether another controller owns the claim, so that this policy cannot be applied. */
    boolean hasUnexpectedController(List<OwnerReference> owners, ObjectReference set, Pod pod) {
        return (whenDeleted || whenScaled) && owners.stream().anyMatch(
                owner -> owner.controller() && !isSet(owner, set) && !isPod(owner, pod.meta().name()));
    }

    private boolean wantsSet(boolean condemned) {
        return whenDeleted && !(whenScaled && condemned);
    }

    private boolean wantsPod(boolean condemned) {
        return whenScaled && condemned;
    }

    private static OwnerReference controller(ObjectReference owner) {
        return new OwnerReference(owner.apiVersion(), owner.kind(), owner.name(), owner.uid(), true, true);
    }

    private static boolean isSet(OwnerReference owner, ObjectReference set) {
        return owner.kind().equals(set.kind()) && owner.apiVersion().equals(set.apiVersion())
                && owner.name().equals(set.name());
    }

    private static boolean isPod(OwnerReference owner, String name) {
        return owner.kind().equals("Pod") && owner.apiVersion().equals("v1") && owner.name().equals(name);
    }
}
