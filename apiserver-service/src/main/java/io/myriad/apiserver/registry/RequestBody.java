package io.myriad.apiserver.registry;

import java.util.function.Function;

import tools.jackson.databind.node.ObjectNode;

/**
 * The body of a creation, which the registry decodes only if it needs the tree.
 *
 * @param bytes the encoded object; must not be modified
 * @param mediaType its Content-Type
 * @param audited whether it must be decoded in any case, since the decoder records it for auditing
 * @param decoder decodes it without defaults, and reports unknown fields as the given request demands
 */
@SuppressWarnings("ArrayRecordComponent") // bodies are never compared
public record RequestBody(byte[] bytes, String mediaType, boolean audited,
        Function<WriteRequest, ObjectNode> decoder) {
    /** Whether the Content-Type is that of protobuf, in the spelling that clients use. */
    boolean isProtobuf() {
        return mediaType.equals("application/vnd.kubernetes.protobuf");
    }
}
