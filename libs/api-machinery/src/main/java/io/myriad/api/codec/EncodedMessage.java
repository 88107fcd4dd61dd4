package io.myriad.api.codec;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.Encoded;
import io.myriad.api.tree.JsonNodes;

/** An object as a protobuf message. */
final class EncodedMessage extends Encoded {
    private final ObjectType type;
    private final int depth;

    /** @param depth the number of enclosing messages */
    EncodedMessage(byte[] data, int offset, int length, ObjectType type, int depth) {
        super(data, offset, length);
        this.type = type;
        this.depth = depth;
    }

    @Override
    public ObjectType format() {
        return type;
    }

    @Override
    protected ObjectNode decode() {
        return ProtobufReader.readLevel(data(), offset(), length(), type, depth);
    }

    /** Returns the message that a node was decoded from, if it has this type and the node is unmodified. */
    static @Nullable EncodedMessage of(@Nullable JsonNode node, ObjectType type) {
        return JsonNodes.encoded(node) instanceof EncodedMessage message && message.type.equals(type) ? message : null;
    }
}
