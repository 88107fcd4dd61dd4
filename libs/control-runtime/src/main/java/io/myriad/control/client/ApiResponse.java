package io.myriad.control.client;

import tools.jackson.databind.node.ObjectNode;

/**
 * A successful API response.
 *
 * @param code the HTTP status code, 200 to 299
 * @param contentType the media type with its parameters
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
public record ApiResponse(int code, String contentType, byte[] body) {
    /** Whether the body is protobuf. */
    public boolean isProtobuf() {
        return contentType.startsWith(ApiRequest.PROTOBUF);
    }

    /** Returns the body as an API object. */
    public ApiObject object() {
        return ApiObject.of(body);
    }

    /** Decodes the body into a tree that the caller may modify. */
    public ObjectNode tree() {
        return object().lazyCopy();
    }
}
