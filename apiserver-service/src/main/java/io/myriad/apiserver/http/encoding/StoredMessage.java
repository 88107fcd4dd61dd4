package io.myriad.apiserver.http.encoding;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;
import io.myriad.api.codec.output.Omission;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ProtobufMetadata;

/** The part of a protobuf object that a response contains. It is copied from the cache into the output. */
public enum StoredMessage {
    WHOLE(true, true),
    WITHOUT_MANAGED_FIELDS(true, false),
    /** The object's PartialObjectMetadata. */
    METADATA(false, true),
    METADATA_WITHOUT_MANAGED_FIELDS(false, false);

    private final boolean content;
    private final boolean managedFields;

    StoredMessage(boolean content, boolean managedFields) {
        this.content = content;
        this.managedFields = managedFields;
    }

    /** Returns the part that a watch or a response with one object contains. */
    public static StoredMessage of(OutputFormat format) {
        boolean omitted = format.omission() == Omission.MANAGED_FIELDS;
        if (format.view() == OutputFormat.View.METADATA) {
            return omitted ? METADATA_WITHOUT_MANAGED_FIELDS : METADATA;
        }
        return omitted ? WITHOUT_MANAGED_FIELDS : WHOLE;
    }

    /** Returns the number of bytes that {@link #write} writes. */
    public int size(CachedObject object) {
        WireReader fields = filteredFields(object);
        return fields == null
                ? end(object)
                : (int) Protobuf.fieldSize(retainedSize(fields)) + end(object) - ProtobufMetadata.end(object);
    }

    /** Writes the message, without an envelope. */
    public void write(CachedObject object, ByteSink out) {
        WireReader fields = filteredFields(object);
        if (fields == null) {
            object.writeTo(0, end(object), out);
            return;
        }
        out.write(Protobuf.lengthDelimitedTag(ProtobufMetadata.FIELD));
        Varints.write(retainedSize(fields), out);
        for (WireReader field = filteredFields(object); field != null && field.next();) {
            if (field.fieldNumber() != ProtobufMetadata.MANAGED_FIELDS) {
                out.write(field.array(), field.fieldOffset(), field.end() - field.fieldOffset());
            }
        }
        if (content) {
            object.writeTo(ProtobufMetadata.end(object), object.size(), out);
        }
    }

    /** Returns the message as an array, which must not be modified. */
    byte[] bytes(CachedObject object) {
        if (this == WHOLE) {
            return object.bytes();
        }
        ByteArraySink out = new ByteArraySink(size(object));
        write(object, out);
        return out.finish();
    }

    private int end(CachedObject object) {
        return content ? object.size() : ProtobufMetadata.end(object);
    }

    /** Returns the metadata's fields if the managed fields have to be removed from them, otherwise null. */
    private @Nullable WireReader filteredFields(CachedObject object) {
        return managedFields ? null : ProtobufMetadata.fields(object);
    }

    private static int retainedSize(WireReader fields) {
        int size = 0;
        while (fields.next()) {
            if (fields.fieldNumber() != ProtobufMetadata.MANAGED_FIELDS) {
                size += fields.end() - fields.fieldOffset();
            }
        }
        return size;
    }
}
