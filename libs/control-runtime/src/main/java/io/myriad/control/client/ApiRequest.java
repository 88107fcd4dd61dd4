package io.myriad.control.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.output.Omission;

/**
 * An API request, independent of the server that will handle it.
 *
 * @param method GET, POST, PUT, PATCH or DELETE
 * @param path the path, starting with a slash
 * @param query the query string without the question mark, or empty; see {@link #query(Map)}
 * @param contentType the media type of the body; ignored if there is none
 * @param body the body, or null; it is not copied and must not change until the request completes
 * @param accept the acceptable media types in order of preference
 * @param timeoutMillis the timeout for the complete response, including retries; 0 for the client's default
 * @param impersonated the user to impersonate, or empty
 */
@SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
public record ApiRequest(String method, String path, String query, String contentType, byte @Nullable [] body,
        String accept, long timeoutMillis, String impersonated) {
    public static final String JSON = "application/json";
    public static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    /** The media type with which kubectl asks for the columns of {@code kubectl get}. */
    public static final String TABLE = JSON + ";as=Table;v=v1;g=meta.k8s.io";
    /** If the server sends a body all the same, protobuf needs no conversion. */
    private static final String NO_BODY = PROTOBUF + Omission.BODY.parameter() + "," + JSON;

    /** Creates a request without a body that accepts JSON. */
    public static ApiRequest of(String method, String path) {
        return new ApiRequest(method, path, "", JSON, null, JSON, 0, "");
    }

    public ApiRequest withQuery(String newQuery) {
        return new ApiRequest(method, path, newQuery, contentType, body, accept, timeoutMillis, impersonated);
    }

    public ApiRequest withBody(String newContentType, byte[] newBody) {
        return new ApiRequest(method, path, query, newContentType, newBody, accept, timeoutMillis, impersonated);
    }

    public ApiRequest withAccept(String newAccept) {
        return new ApiRequest(method, path, query, contentType, body, newAccept, timeoutMillis, impersonated);
    }

    /** Returns this request for a caller that reads only the status code of a successful response. */
    public ApiRequest withoutResponseBody() {
        return withAccept(NO_BODY);
    }

    public ApiRequest withTimeoutMillis(long newTimeoutMillis) {
        return new ApiRequest(method, path, query, contentType, body, accept, newTimeoutMillis, impersonated);
    }

    public ApiRequest impersonating(String user) {
        return new ApiRequest(method, path, query, contentType, body, accept, timeoutMillis, user);
    }

    /** Whether the request is safe to retry. */
    boolean idempotent() {
        return method.equals("GET");
    }

    /** Encodes parameters as a query string, in the map's order. Empty values are omitted. */
    public static String query(Map<String, String> parameters) {
        StringBuilder query = new StringBuilder();
        parameters.forEach((name, value) -> {
            if (!value.isEmpty()) {
                query.append(query.isEmpty() ? "" : "&").append(name).append('=')
                        .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
            }
        });
        return query.toString();
    }
}
