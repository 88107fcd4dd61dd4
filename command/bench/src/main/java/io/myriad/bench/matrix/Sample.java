package io.myriad.bench.matrix;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.bench.Fields;

/**
 * An object of which the cells of a matrix write and read copies.
 *
 * @param definition the CustomResourceDefinition of a custom resource
 * @param change the merge patch that each write makes, with variables
 * @param statusChange the same for the status subresource; empty if it has none
 */
record Sample(String name, GroupVersionResource resource, boolean namespaced, ObjectNode manifest,
        Optional<ObjectNode> definition, String change, String statusChange) {

    private static final String DEFAULT_CHANGE = "{\"metadata\":{\"annotations\":{\"bench.myriad.io/count\":\"$(COUNT)\"}}}";

    static Sample of(String name, JsonNode tree) {
        Fields fields = new Fields(tree, "objects." + name + ".",
                Set.of("manifest", "definition", "change", "statusChange"));
        ObjectNode manifest = fields.mapping("manifest").orElseThrow(() -> fields.invalid("manifest", "is required"));
        GroupVersionKind kind = GroupVersionKind.of(manifest.path("apiVersion").asString(""),
                manifest.path("kind").asString(""));
        Optional<ObjectNode> definition = fields.mapping("definition");
        Optional<Resource> builtin = Schema.builtin().resources().stream()
                .filter(resource -> resource.kind().equals(kind)).findFirst();
        if (definition.isPresent() == builtin.isPresent()) {
            throw fields.invalid("definition", "must be given for a custom resource, and for no built-in kind");
        }
        JsonNode spec = definition.orElseGet(JsonNodes.FACTORY::objectNode).path("spec");
        return new Sample(name,
                builtin.map(Resource::name).orElseGet(() -> new GroupVersionResource(kind.group(), kind.version(),
                        spec.path("names").path("plural").asString(""))),
                builtin.map(Resource::namespaced).orElse(spec.path("scope").asString("").equals("Namespaced")),
                manifest, definition, fields.mapping("change").map(JsonNode::toString).orElse(DEFAULT_CHANGE),
                fields.mapping("statusChange").map(JsonNode::toString).orElse(""));
    }

    /** Returns the merge patch of a write. Each count gives another one. */
    ObjectNode change(boolean ofStatus, long count) {
        return JsonMapper.shared().readTree((ofStatus ? statusChange : change)
                .replace("\"$(NUMBER)\"", Long.toString(count)).replace("$(COUNT)", Long.toString(count))
                .replace("$(TIME)", Timestamps.formatMicro(Instant.now()))).asObject();
    }

    /** Returns how many copies fit into a number of bytes, as JSON. */
    int copiesIn(int bytes) {
        return bytes / JsonWriter.write(manifest).length;
    }
}
