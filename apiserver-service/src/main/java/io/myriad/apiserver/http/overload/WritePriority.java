package io.myriad.apiserver.http.overload;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.RequestInfo;

/**
 * The order in which a saturated server processes the frequent writes of nodes, scheduler and controllers: it finishes
 * work before it starts more. Priority and fairness cannot express this, since each of its levels has its own seats
 * while all of them compete for the same processors.
 */
public enum WritePriority {
    /** Renewals of node Leases. They never wait. */
    HEARTBEAT(Integer.MAX_VALUE),
    /** Writes that advance an existing pod: its binding, its status, and its removal by the kubelet. */
    COMPLETION(128),
    /** Writes by which a controller causes further ones: creations and deletions of pods. */
    CREATION(96),
    /** Creations of Events. */
    EVENT(48);

    private final int inFlightLimit;

    WritePriority(int inFlightLimit) {
        this.inFlightLimit = inFlightLimit;
    }

    /** Returns the number of in-flight writes, of all priorities, at which a write of this priority waits. */
    int inFlightLimit() {
        return inFlightLimit;
    }

    /** Returns the priority of a request, or null if it neither waits nor delays others, like all requests of users. */
    static @Nullable WritePriority of(RequestInfo info, User user) {
        boolean node = user.groups().contains("myriad:hollow-nodes") || user.groups().contains("system:nodes");
        if (!node && !user.name().equals("system:kube-controller-manager")
                && !user.name().equals("system:kube-scheduler")) {
            return null;
        }
        return switch (info.resource()) {
            case "leases" -> node && info.verb().equals("update") ? HEARTBEAT : null;
            case "events" -> info.verb().equals("create") ? EVENT : null;
            case "pods" -> ofPod(info.verb(), info.subresource(), node);
            default -> null;
        };
    }

    private static @Nullable WritePriority ofPod(String verb, String subresource, boolean node) {
        if (subresource.isEmpty() && (verb.equals("create") || verb.equals("delete"))) {
            return node ? COMPLETION : CREATION;
        }
        return subresource.equals("binding") || (subresource.equals("status") && !verb.equals("get"))
                ? COMPLETION
                : null;
    }
}
