package io.myriad.api.testing;

import java.util.Objects;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

/** An object as servers send it to clients: readers must find the same in both. */
public record Encodings(ObjectBytes protobuf, ObjectBytes json) {
    /** Encodes an object of a built-in kind. */
    public static Encodings of(GroupVersionKind kind, ObjectNode object) {
        ObjectType type = Objects.requireNonNull(Schema.builtin().kind(kind), kind::toString);
        byte[] message = ProtobufWriter.write(object, type);
        ObjectNode decoded = ProtobufReader.read(message, 0, message.length, type).put("apiVersion", kind.apiVersion())
                .put("kind", kind.kind());
        return new Encodings(ObjectBytes.of(Envelope.wrap(kind.apiVersion(), kind.kind(), message)),
                ObjectBytes.of(JsonWriter.write(decoded)));
    }
}
