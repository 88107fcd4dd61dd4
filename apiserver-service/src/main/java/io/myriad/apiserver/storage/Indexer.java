package io.myriad.apiserver.storage;

import org.jspecify.annotations.Nullable;

/**
 * Extracts labels and indexed fields from encoded objects without decoding them. One per kind; pure and thread-safe.
 */
public interface Indexer {
    /** The field selector key for an object's name, supported by every kind. */
    String NAME = "metadata.name";
    /** The field selector key for an object's namespace, supported by every kind. */
    String NAMESPACE = "metadata.namespace";

    interface LabelVisitor {
        void label(String key, String value);
    }

    /**
     * Returns the fields that field selectors of this kind may name, {@code metadata.name} and
     * {@code metadata.namespace} included.
     */
    Iterable<String> selectableFields();

    /** Returns the field's value as field selectors compare it; empty where it is not set. */
    default String field(CachedObject object, String field) {
        return switch (field) {
            case NAME -> object.name();
            case NAMESPACE -> object.namespace();
            default -> ownField(object, field);
        };
    }

    /** Returns the value of a selectable field other than name and namespace; empty if it is not set. */
    String ownField(CachedObject object, String field);

    /** Whether reading this field needs a remote call, so that it must not run on an event loop or be indexed. */
    default boolean blocks(String field) {
        return false;
    }

    void labels(CachedObject object, LabelVisitor visitor);

    /** Returns the value of one label, or null. */
    @Nullable
    String label(CachedObject object, String key);

    /** Returns a copy of the encoded object with {@code metadata.resourceVersion} set. */
    default byte[] withResourceVersion(byte[] stored, long resourceVersion) {
        return withResourceVersion(stored, 0, stored.length, resourceVersion);
    }

    /** Like {@link #withResourceVersion(byte[], long)}, for an object in a slice of an array. */
    byte[] withResourceVersion(byte[] data, int offset, int length, long resourceVersion);
}
