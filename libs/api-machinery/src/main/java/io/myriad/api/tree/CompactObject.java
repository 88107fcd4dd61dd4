package io.myriad.api.tree;

import java.util.Comparator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** An object whose fields are in a {@link PropertyMap}. */
final class CompactObject extends ObjectNode {
    private static final long serialVersionUID = 1L;

    CompactObject(PropertyMap properties) {
        super(JsonNodes.FACTORY, properties);
    }

    PropertyMap map() {
        return (PropertyMap) _children;
    }

    @Override
    public @Nullable JsonNode get(String name) {
        return map().get(name);
    }

    @Override
    public JsonNode path(String name) {
        JsonNode value = map().get(name);
        return value == null ? MissingNode.getInstance() : value;
    }

    @Override
    public ObjectNode deepCopy() {
        return new CompactObject(map().deepCopy());
    }

    @Override
    public boolean equals(Comparator<JsonNode> comparator, JsonNode other) {
        return JsonNodes.haveSameEncoding(this, other) || super.equals(comparator, other);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ObjectNode object && (JsonNodes.haveSameEncoding(this, object) || super.equals(object));
    }

    @Override
    public int hashCode() {
        return map().hashCode();
    }
}
