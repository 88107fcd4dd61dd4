package io.myriad.controller.resourceclaim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.Index;
import io.myriad.controller.model.ClaimingPod;

/**
 * The cached fields of a ResourceClaim.
 *
 * @param podClaim the name of the pod's claim entry that it was generated for, or empty
 * @param podName the name of the owning pod, or empty
 * @param podUid the UID of the owning pod, or empty
 * @param terminating whether it is being deleted
 * @param protectedByFinalizer whether it has the delete-protection finalizer
 * @param allocated whether it has an allocation
 * @param users its {@code status.reservedFor}
 */
record ClaimState(String namespace, String name, String podClaim, String podName, String podUid, boolean terminating,
        boolean protectedByFinalizer, boolean allocated, List<User> users) {
    static final String FINALIZER = "resource.kubernetes.io/delete-protection";
    static final String POD_CLAIM = "resource.kubernetes.io/pod-claim-name";
    static final Index<ClaimState> BY_POD = new Index<>("pod",
            (key, claim) -> claim.podUid.isEmpty() ? List.of() : List.of(claim.podUid));
    private static final int USERS_MAX = 256;

    /** A consumer in a claim's {@code reservedFor}. This controller handles only consumers that are pods. */
    record User(boolean pod, String name, String uid) {
        static User of(JsonNode reference) {
            return new User(
                    reference.path("apiGroup").asString("").isEmpty()
                            && reference.path("resource").asString("").equals("pods"),
                    reference.path("name").asString(""), reference.path("uid").asString(""));
        }
    }

    static ClaimState read(ApiObject object) {
        return of(object.tree());
    }

    static ClaimState of(JsonNode claim) {
        JsonNode metadata = claim.path("metadata");
        String podName = "";
        String podUid = "";
        for (JsonNode owner : metadata.path("ownerReferences")) {
            if (owner.path("controller").asBoolean(false) && owner.path("kind").asString("").equals("Pod")
                    && owner.path("apiVersion").asString("").equals("v1")) {
                podName = owner.path("name").asString("");
                podUid = owner.path("uid").asString("");
            }
        }
        JsonNode status = claim.path("status");
        List<User> users = new ArrayList<>();
        status.path("reservedFor").forEach(one -> users.add(User.of(one)));
        return new ClaimState(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("annotations").path(POD_CLAIM).asString(""), podName, podUid,
                metadata.has("deletionTimestamp"),
                metadata.path("finalizers").valueStream().anyMatch(one -> one.asString("").equals(FINALIZER)),
                status.path("allocation").isObject(), List.copyOf(users));
    }

    boolean isUsedBy(ClaimingPod pod) {
        return users.stream().anyMatch(user -> user.uid.equals(pod.uid()));
    }

    /** Whether a pod that bypassed the scheduler must still be added to {@code reservedFor}. */
    boolean needs(ClaimingPod pod) {
        return allocated && !isUsedBy(pod) && users.size() < USERS_MAX;
    }

    /**
     * Removes consumers from a claim's {@code reservedFor}, and deallocates the claim with the last one, since the next
     * pod may run on another node. Returns whether the claim changed.
     */
    static boolean release(ObjectNode claim, Predicate<User> gone) {
        if (!(claim.path("status") instanceof ObjectNode status)) {
            return false;
        }
        boolean removed = false;
        if (status.get("reservedFor") instanceof ArrayNode users) {
            int before = users.size();
            users.removeIf(one -> gone.test(User.of(one)));
            removed = users.size() < before;
            if (users.isEmpty()) {
                status.remove("reservedFor");
            }
        }
        ClaimState state = of(claim);
        if (state.users.isEmpty() && state.protectedByFinalizer && state.allocated && (removed || state.terminating)) {
            status.remove("allocation");
            return true;
        }
        return removed;
    }
}
