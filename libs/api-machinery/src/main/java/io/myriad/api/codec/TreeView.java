package io.myriad.api.codec;

import java.util.Iterator;
import java.util.function.BiConsumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A view of a decoded JSON tree. */
final class TreeView extends ObjectView {
    static final ObjectView ABSENT = new TreeView(MissingNode.getInstance());

    private final JsonNode node;

    TreeView(JsonNode node) {
        this.node = node;
    }

    @Override
    public ObjectView at(String name) {
        return ObjectView.of(node.path(name));
    }

    @Override
    public Iterator<ObjectView> iterator() {
        return node.valueStream().map(ObjectView::of).iterator();
    }

    @Override
    public void entries(BiConsumer<String, ObjectView> visitor) {
        node.forEachEntry((key, value) -> visitor.accept(key, ObjectView.of(value)));
    }

    @Override
    public int size() {
        return node.size();
    }

    @Override
    public JsonNode tree() {
        return node;
    }

    @Override
    public boolean isPresent() { return !node.isMissingNode() && !node.isNull(); }

    @Override
    public String text() {
        return isPresent() ? node.asString("") : "";
    }

    @Override
    public long integer() {
        return node.longValue(0);
    }

    @Override
    public boolean flag(boolean defaultValue) {
        return node.booleanValue(defaultValue);
    }
}
