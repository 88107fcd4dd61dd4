package io.myriad.apiserver.cache;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ResourceVersionSplice;
import io.myriad.api.codec.WireReader;
import io.myriad.api.codec.check.WireCheck;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.StoredKind;

/** Converts between the decrypted values of one resource and the encoded objects in them. Immutable. */
final class StoredValues {
    private final StoredKind stored;
    private final StoredKind.Converter converter;
    private final GroupVersionKind kind;
    private final boolean protobuf;
    /** Null for a custom resource, whose indexer parses each value. */
    private final @Nullable ObjectType type;

    StoredValues(StoredKind stored, StoredKind.Converter converter) {
        this.stored = stored;
        this.converter = converter;
        this.kind = stored.kind();
        this.protobuf = stored.encoding() == StoredKind.Encoding.PROTOBUF;
        this.type = builtinType(kind);
    }

    /** A storage version that is not served has the fields of the served one. */
    private static @Nullable ObjectType builtinType(GroupVersionKind kind) {
        Schema schema = Schema.builtin();
        ObjectType own = schema.kind(kind);
        return own != null
                ? own
                : schema.resources().stream().filter(resource -> resource.kind().group().equals(kind.group())
                        && resource.kind().kind().equals(kind.kind())).findFirst().map(Resource::type).orElse(null);
    }

    /** Returns the value that stores an encoded object. */
    byte[] wrap(byte[] object) {
        return protobuf ? Envelope.wrap(kind.apiVersion(), kind.kind(), object) : object;
    }

    /**
     * Returns the object in a value, encoded in the storage version.
     *
     * @throws RuntimeException if the value is malformed or of another kind
     */
    WireReader.Slice unwrap(byte[] value) {
        if (type == null) {
            return new WireReader.Slice(value, 0, value.length);
        }
        if (Envelope.isEnvelope(value)) {
            Envelope envelope = Envelope.parse(value);
            if (protobuf && isStorageVersion(envelope)) {
                WireCheck.require(value, envelope.offset(), envelope.length(), type);
                return new WireReader.Slice(value, envelope.offset(), envelope.length());
            }
        } else if (!protobuf
                && JsonReader.read(value, null).object().path("apiVersion").asString("").equals(kind.apiVersion())) {
            return new WireReader.Slice(value, 0, value.length);
        }
        byte[] converted = converter.convert(value, stored, type);
        return new WireReader.Slice(converted, 0, converted.length);
    }

    private boolean isStorageVersion(Envelope envelope) {
        return envelope.kind().equals(kind.kind()) && envelope.apiVersion().equals(kind.apiVersion());
    }

    /** Whether an object from {@link #unwrap} also has valid quantities and embedded JSON, which is slower to check. */
    boolean decodesFully(byte[] object) {
        try {
            if (protobuf && type != null) {
                var _ = ProtobufReader.read(object, 0, object.length, type);
            }
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    /**
     * Whether a readable value stores exactly this encoded object. The order of JSON fields does not count, since it
     * follows the request that wrote them.
     */
    boolean encodes(byte[] value, byte[] object) {
        if (protobuf != Envelope.isEnvelope(value)) {
            return false;
        }
        if (!protobuf) {
            return Arrays.equals(value, object)
                    || JsonReader.read(value, null).object().equals(JsonReader.read(object, null).object());
        }
        Envelope envelope = Envelope.parse(value);
        return isStorageVersion(envelope)
                && Arrays.equals(ResourceVersionSplice.protobuf(value, envelope.offset(), envelope.length(), 0),
                        ResourceVersionSplice.protobuf(object, 0, object.length, 0));
    }
}
