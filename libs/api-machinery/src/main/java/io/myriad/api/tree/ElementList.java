package io.myriad.api.tree;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

/** The elements of an array in a lazy object, whose encoded form is discarded when they change. */
final class ElementList extends AbstractList<JsonNode> implements RandomAccess {
    private final List<JsonNode> elements;
    private final PropertyMap owner;

    ElementList(List<JsonNode> elements, PropertyMap owner) {
        this.elements = elements;
        this.owner = owner;
    }

    @Override
    public JsonNode get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public JsonNode set(int index, JsonNode element) {
        owner.modified();
        return elements.set(index, element);
    }

    @Override
    public void add(int index, JsonNode element) {
        owner.modified();
        elements.add(index, element);
    }

    @Override
    public JsonNode remove(int index) {
        owner.modified();
        return elements.remove(index);
    }

    @Override
    public boolean removeIf(Predicate<? super JsonNode> filter) {
        boolean removed = elements.removeIf(filter);
        if (removed) {
            owner.modified();
        }
        return removed;
    }

    @Override
    protected void removeRange(int from, int to) {
        owner.modified();
        elements.subList(from, to).clear();
    }
}
