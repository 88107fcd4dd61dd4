package io.myriad.api.codec;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Iterator;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.ObjectType;
import io.myriad.api.value.Timestamps;

/**
 * An object, or a part of one, that is read in place: only what somebody asks for is decoded. It has the values of the tree
 * that the object would be decoded to, whatever it is stored as. What is absent is a view too. The bytes must not be
 * modified. Not safe for threads.
 *
 * <pre>{@code
 * for (ObjectView container : ObjectView.of(message, podType).at("spec").at("containers")) {
 *     images.add(container.at("image").text());
 * }
 * }</pre>
 */
public abstract sealed class ObjectView implements Iterable<ObjectView> permits TreeView, WireView, WireListView,
        DecodedView {
    /** A view of a tree. */
    public static ObjectView of(JsonNode tree) {
        return tree.isMissingNode() ? TreeView.ABSENT : new TreeView(tree);
    }

    /** A view of a protobuf message without its envelope. */
    public static ObjectView of(byte[] message, ObjectType type) {
        return new WireView(message, 0, message.length, type);
    }

    /** A view of an object in JSON. */
    public static ObjectView of(byte[] json) {
        return new JsonView(json, 0, json.length);
    }

    /** A view of nothing. */
    public static ObjectView absent() {
        return TreeView.ABSENT;
    }

    /** The field of this name, or the value of a map's key. */
    public abstract ObjectView at(String name);

    /** The elements of a list, or the values of a map. */
    @Override
    public abstract Iterator<ObjectView> iterator();

    /** Visits the keys and values of a map. */
    public abstract void entries(BiConsumer<String, ObjectView> visitor);

    /** How many elements or entries there are. */
    public abstract int size();

    /** The value as a tree; a missing node where it is absent. */
    public abstract JsonNode tree();

    public final boolean isEmpty() { return size() == 0; }

    /** Whether there is a value other than null. */
    public boolean isPresent() { return true; }

    /** The first element of a list, absent where there is none. */
    public final ObjectView first() {
        Iterator<ObjectView> elements = iterator();
        return elements.hasNext() ? elements.next() : absent();
    }

    /** The text, or that of a number or a boolean; empty where there is none. */
    public String text() {
        return "";
    }

    /** The number, 0 where there is none. */
    public long integer() {
        return 0;
    }

    /** The boolean, or {@code defaultValue} where there is none. */
    public boolean flag(boolean defaultValue) {
        return defaultValue;
    }

    /**
     * The time, or null where there is none.
     *
     * @throws DateTimeException when a text is no time
     */
    public @Nullable Instant time() {
        String text = text();
        return text.isEmpty() ? null : Timestamps.parse(text);
    }
}
