package io.myriad.controller.history;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.CachedObject;

/**
 * A current or past pod template of a workload.
 *
 * @param object the ControllerRevision
 * @param number its revision number
 */
public record Revision(CachedObject object, long number) {
    static Revision of(CachedObject object) {
        return new Revision(object, object.tree().path("revision").asLong(0));
    }

    public String name() {
        return object.meta().name();
    }

    /** Returns the pod template, which is decoded on every call. */
    public JsonNode template() {
        JsonNode template = object.tree().path("data").path("spec").path("template");
        if (template instanceof ObjectNode patch) {
            patch.remove(RevisionData.DIRECTIVE);
        }
        return template;
    }
}
