package io.myriad.apiserver.storage;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;

/** Locates the metadata of a protobuf object in place. All encoders write it as the first field. */
public final class ProtobufMetadata {
    /** The number of the field {@code metadata} in every kind. */
    public static final int FIELD = 1;
    /** The number of the field {@code managedFields} in the metadata. */
    public static final int MANAGED_FIELDS = 17;

    private ProtobufMetadata() {}

    /**
     * Returns a reader of the metadata's fields, which may end before the managed fields, or null if the object does not
     * start with its metadata.
     */
    public static @Nullable WireReader fields(CachedObject object) {
        int end = end(object);
        if (end == 0) {
            return null;
        }
        int start = end - (int) Varints.get(object.head(), 1);
        return new WireReader(object.head(), start, Math.min(end, object.headLength()) - start);
    }

    /**
     * Returns the number of bytes that a {@link DeltaObject} keeps in one piece: the metadata, without the managed fields
     * if no other field follows them. Returns 0 if the object does not start with its metadata.
     */
    static int headLength(CachedObject object) {
        int end = end(object);
        int headLength = end;
        for (WireReader metadata = fields(object); metadata != null && metadata.next();) {
            headLength = metadata.fieldNumber() == MANAGED_FIELDS ? Math.min(headLength, metadata.fieldOffset()) : end;
        }
        return headLength;
    }

    /** Returns the offset of the field after the metadata, or 0 if the object does not start with its metadata. */
    public static int end(CachedObject object) {
        byte[] head = object.head();
        return head.length == 0 || head[0] != Protobuf.lengthDelimitedTag(FIELD)
                ? 0
                : (int) Protobuf.fieldSize(Varints.get(head, 1));
    }
}
