package io.myriad.apiserver.http.overload;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.call.RequestInfo;

/**
 * Selects the writes that {@link WriteGate} orders. The FlowSchemas identify the clients, by assigning their requests to
 * priority levels.
 *
 * @param nodeLevels the names of the priority levels for requests of nodes
 * @param controllerLevels the names of the priority levels for requests of controllers and schedulers
 */
public record WriteOrder(List<String> nodeLevels, List<String> controllerLevels) {

    /** Returns the priority of a request at a priority level, or null if it neither waits nor delays others. */
    @Nullable
    WritePriority priorityOf(RequestInfo info, String level) {
        boolean node = nodeLevels.contains(level);
        if (!node && !controllerLevels.contains(level)) {
            return null;
        }
        return switch (info.resource()) {
            case "leases" -> isHeartbeat(info, level) ? WritePriority.HEARTBEAT : null;
            case "nodes" -> info.verb().equals("patch") ? WritePriority.COMPLETION : null;
            case "events" -> info.verb().equals("create") || info.verb().equals("patch") ? WritePriority.EVENT : null;
            case "pods" -> ofPod(info.verb(), info.subresource(), node);
            default -> null;
        };
    }

    /** Whether a priority level is one of nodes or of controllers. */
    boolean covers(String level) {
        return nodeLevels.contains(level) || controllerLevels.contains(level);
    }

    /** Whether a request at a priority level renews the Lease of a node, or reads it after a conflict. */
    boolean isHeartbeat(RequestInfo info, String level) {
        return info.resource().equals("leases") && (info.verb().equals("update") || info.verb().equals("get"))
                && nodeLevels.contains(level);
    }

    private static @Nullable WritePriority ofPod(String verb, String subresource, boolean node) {
        if (subresource.isEmpty() && (verb.equals("create") || verb.equals("delete"))) {
            return node ? WritePriority.COMPLETION : WritePriority.CREATION;
        }
        return subresource.equals("binding") || (subresource.equals("status") && !verb.equals("get"))
                ? WritePriority.COMPLETION
                : null;
    }
}
