package io.myriad.control.http;

import java.util.List;

/**
 * An HTTP request.
 *
 * @param target the path and query
 * @param fields alternating lower-case header names and values, without host and content-length
 * @param body the body, which may be empty; it is not copied and must not change until the request completes
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
public record HttpRequest(String method, String target, List<String> fields, byte[] body) {}
