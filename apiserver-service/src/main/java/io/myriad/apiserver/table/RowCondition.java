package io.myriad.apiserver.table;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * A {@code TableRowCondition}, such as that a pod has completed, which clients may show dimmed.
 *
 * @param type such as {@code Completed}
 * @param status such as {@code True}
 * @param reason a one-word reason
 * @param message a human-readable message
 */
public record RowCondition(String type, String status, String reason, String message) {
    /** Returns the condition as JSON. */
    public ObjectNode tree() {
        return JsonNodes.FACTORY.objectNode().put("type", type).put("status", status).put("reason", reason)
                .put("message", message);
    }
}
