package io.myriad.api.codec;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.Encoded;

/** An object as JSON text, the form in which protobuf embeds managed fields. */
public final class EncodedJson extends Encoded {
    public EncodedJson(byte[] data, int offset, int length) {
        super(data, offset, length);
    }

    @Override
    public Object format() {
        return EncodedJson.class;
    }

    @Override
    protected ObjectNode decode() {
        return (ObjectNode) ProtobufReader.readJson(data(), offset(), length());
    }
}
