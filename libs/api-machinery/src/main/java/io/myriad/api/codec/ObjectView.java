package io.myriad.api.codec;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.DirectMappedCache;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.value.Timestamps;

/**
 * A read-only view of an object, or part of one, that decodes only the accessed fields. Its values equal those of the
 * fully decoded tree, in any encoding. Absent fields are views too. The bytes must not be modified. Not thread-safe.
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

    /** Returns the view of an absent value. */
    public static ObjectView absent() {
        return TreeView.ABSENT;
    }

    /** Returns the view of a struct field or map value. */
    public abstract ObjectView at(String name);

    /** The elements of a list, or the values of a map. */
    @Override
    public abstract Iterator<ObjectView> iterator();

    /** Visits the keys and values of a map. */
    public abstract void entries(BiConsumer<String, ObjectView> visitor);

    /** Returns the number of list elements or map entries. */
    public abstract int size();

    /** Returns the value as a tree; a missing node if it is absent. */
    public abstract JsonNode tree();

    /**
     * Returns the value that a reader derives from this struct alone. A short protobuf message is read only if the cache
     * has no equal one. A cache must always be used with the same reader.
     */
    public <T> T shared(DirectMappedCache<T> recent, Function<ObjectView, T> reader) {
        return reader.apply(this);
    }

    public final boolean isEmpty() { return size() == 0; }

    /** Whether there is a value other than null. */
    public boolean isPresent() { return true; }

    /** Returns the first element of a list; an absent view if it is empty. */
    public final ObjectView first() {
        Iterator<ObjectView> elements = iterator();
        return elements.hasNext() ? elements.next() : absent();
    }

    /** Returns a string, number or boolean as a string; empty if the value is absent. */
    public String text() {
        return "";
    }

    /** Returns the integer value, or 0 if it is absent. */
    public long integer() {
        return 0;
    }

    /** Returns the boolean value, or {@code defaultValue} if it is absent. */
    public boolean flag(boolean defaultValue) {
        return defaultValue;
    }

    /**
     * Returns the timestamp, or null if it is absent.
     *
     * @throws DateTimeException if the value is not a valid timestamp
     */
    public @Nullable Instant time() {
        String text = text();
        return text.isEmpty() ? null : Timestamps.parse(text);
    }
}
