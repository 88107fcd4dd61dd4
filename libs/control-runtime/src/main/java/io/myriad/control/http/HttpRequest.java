package io.myriad.control.http;

import java.util.List;

/**
 * A request to a server.
 *
 * @param method the method
 * @param target path and query
 * @param fields names in lower case and values, in turn; without host and content-length
 * @param body the body, empty for none; not copied, so it must not change until the answer is there
 */
@SuppressWarnings("ArrayRecordComponent") // a body is handed over, never compared
public record HttpRequest(String method, String target, List<String> fields, byte[] body) {}
