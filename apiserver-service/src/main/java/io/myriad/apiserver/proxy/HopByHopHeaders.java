package io.myriad.apiserver.proxy;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.api.Status;
import io.myriad.api.StatusException;

/** The headers that apply to a single connection, which a proxy does not forward (RFC 9110, section 7.6.1). */
public final class HopByHopHeaders {
    private static final Set<String> ALWAYS = Set.of("connection", "content-length", "expect", "host",
            "http2-settings", "keep-alive", "proxy-authenticate", "proxy-authorization", "proxy-connection", "te",
            "trailer", "transfer-encoding", "upgrade");
    /** The prefix of Netty's internal HTTP/2 headers, which it adds to requests and reads from responses. */
    private static final String HTTP2_PREFIX = "x-http2-";

    private HopByHopHeaders() {}

    /** Returns a copy without hop-by-hop headers, including those that {@code Connection} names. */
    public static HttpHeaders without(HttpHeaders headers) {
        Set<String> named = new HashSet<>();
        for (String value : headers.getAll("Connection")) {
            for (String name : value.split(",", -1)) {
                named.add(name.strip().toLowerCase(Locale.ROOT));
            }
        }
        HttpHeaders copy = new DefaultHttpHeaders();
        for (Map.Entry<String, String> header : headers) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (!ALWAYS.contains(name) && !named.contains(name) && !name.startsWith(HTTP2_PREFIX)) {
                try {
                    copy.add(header.getKey(), header.getValue());
                } catch (IllegalArgumentException e) {
                    // HTTP/2 allows names and values that would be malformed in HTTP/1.1.
                    throw new StatusException(Status.badRequest("invalid header field \"" + name + "\""));
                }
            }
        }
        return copy;
    }
}
