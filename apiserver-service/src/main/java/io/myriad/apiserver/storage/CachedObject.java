package io.myriad.apiserver.storage;

import io.myriad.api.codec.ByteSink;

/**
 * One version of an object in encoded form: immutable, shared by all readers, and not decoded for lists and watches.
 * The encoding is the protobuf message without its envelope, or JSON for kinds stored as JSON, and includes {@code
 * metadata.resourceVersion}. It is one array, except in a {@link DeltaObject}.
 */
public sealed class CachedObject permits DeltaObject, CachedObject.Unreadable {
    /**
     * A stored value that cannot be decrypted or decoded. It takes the object's place in the watch cache, so that the
     * object never counts as absent. Any access to its content throws {@link StorageStatus.UnreadableException}.
     */
    public static final class Unreadable extends CachedObject {
        private final String key;
        private final boolean decrypted;
        private final String cause;

        /**
         * @param key the key in the store
         * @param decrypted whether only the decoding has failed
         */
        public Unreadable(String namespace, String name, long resourceVersion, String key, boolean decrypted,
                String cause) {
            super(namespace, name, new byte[0], resourceVersion);
            this.key = key;
            this.decrypted = decrypted;
            this.cause = cause;
        }

        public String key() {
            return key;
        }

        public boolean isDecrypted() { return decrypted; }

        public String cause() {
            return cause;
        }

        @Override
        public byte[] bytes() {
            throw StorageStatus.unreadable(this);
        }

        @Override
        public void writeTo(int from, int to, ByteSink out) {
            throw StorageStatus.unreadable(this);
        }

        @Override
        int headLength() {
            throw StorageStatus.unreadable(this);
        }
    }

    private final String namespace;
    private final String name;
    private final byte[] head;
    private final long resourceVersion;

    /**
     * @param namespace the namespace, empty for cluster-scoped objects
     * @param name the object's name
     * @param bytes the encoded object, which must not be modified afterwards
     * @param resourceVersion the revision of the store that wrote this version
     */
    public CachedObject(String namespace, String name, byte[] bytes, long resourceVersion) {
        this.namespace = namespace;
        this.name = name;
        this.head = bytes;
        this.resourceVersion = resourceVersion;
    }

    public final String namespace() {
        return namespace;
    }

    public final String name() {
        return name;
    }

    public final long resourceVersion() {
        return resourceVersion;
    }

    /** Returns the length of the encoded object. */
    public int size() {
        return head.length;
    }

    /** Returns the encoded object, which must not be modified. For a delta, each call allocates a copy. */
    public byte[] bytes() {
        return head;
    }

    /** Writes the bytes {@code [from, to)} of the encoded object, without allocating a copy. */
    public void writeTo(int from, int to, ByteSink out) {
        out.write(head, from, to - from);
    }

    /** Returns an array that starts with the first {@link #headLength} bytes of the encoded object. */
    final byte[] head() {
        return head;
    }

    /** Returns the number of contiguous bytes at the start, which include all metadata except managed fields. */
    int headLength() {
        return head.length;
    }

    @Override
    public final String toString() {
        return namespace + "/" + name + "@" + resourceVersion;
    }
}
