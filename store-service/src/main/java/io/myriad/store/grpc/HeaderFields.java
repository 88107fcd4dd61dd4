package io.myriad.store.grpc;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;

/**
 * gRPC's header fields, as defined by its <a
 * href="https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md">protocol over HTTP/2</a>.
 */
final class HeaderFields {

    static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
    static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
    static final AsciiString ACCEPTED_ENCODING = AsciiString.cached("grpc-accept-encoding");
    static final AsciiString GZIP = AsciiString.cached("gzip");
    static final AsciiString IDENTITY = AsciiString.cached("identity");
    static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");

    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
    private static final String BINARY_SUFFIX = Metadata.BINARY_HEADER_SUFFIX;

    /** The response headers. */
    static final Http2Headers RESPONSE = ReadOnlyHttp2Headers.serverHeaders(false,
            HttpResponseStatus.OK.codeAsText(), HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE);
    /** The trailers of a successful call. */
    static final Http2Headers SUCCESS = ReadOnlyHttp2Headers.trailers(false, STATUS, AsciiString.cached("0"));

    /** Headers that are reserved by the protocol and are not call metadata. */
    private static final Set<CharSequence> RESERVED = Set.of(HttpHeaderNames.CONTENT_TYPE, HttpHeaderNames.TE,
            HttpHeaderNames.USER_AGENT, HttpHeaderNames.HOST, HttpHeaderNames.CONTENT_LENGTH, TIMEOUT, ENCODING,
            ACCEPTED_ENCODING);

    private HeaderFields() {}

    static boolean isGrpc(CharSequence contentType) {
        return AsciiString.regionMatches(contentType, true, 0, CONTENT_TYPE, 0, CONTENT_TYPE.length())
                && (contentType.length() == CONTENT_TYPE.length()
                        || contentType.charAt(CONTENT_TYPE.length()) == '+'
                        || contentType.charAt(CONTENT_TYPE.length()) == ';');
    }

    /** The metadata of a call. Invalid fields are skipped. */
    static Metadata metadata(Http2Headers headers) {
        Metadata metadata = new Metadata();
        for (Map.Entry<CharSequence, CharSequence> field : headers) {
            CharSequence name = field.getKey();
            if (name.charAt(0) == ':' || RESERVED.contains(name)) {
                continue;
            }
            try {
                add(metadata, name.toString(), field.getValue().toString());
            } catch (IllegalArgumentException e) {
                // Skip a header with an invalid name or invalid Base64.
            }
        }
        return metadata;
    }

    private static void add(Metadata metadata, String name, String value) {
        if (!name.endsWith(BINARY_SUFFIX)) {
            metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
            return;
        }
        Metadata.Key<byte[]> key = Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
        for (String each : value.split(",")) {
            metadata.put(key, Base64.getDecoder().decode(each.strip()));
        }
    }

    /** Returns the response headers with the given metadata. */
    static Http2Headers response(Metadata metadata) {
        return metadata.keys().isEmpty()
                ? RESPONSE
                : with(metadata, http(HttpResponseStatus.OK));
    }

    /** Returns the trailers of a response whose headers were already sent. */
    static Http2Headers trailers(Status status, Metadata metadata) {
        return status.isOk() && metadata.keys().isEmpty()
                ? SUCCESS
                : with(metadata, with(status, new DefaultHttp2Headers(false)));
    }

    /** Returns a Trailers-Only response, which has no separate headers and no message. */
    static Http2Headers trailersOnly(HttpResponseStatus http, Status status, Metadata metadata) {
        return with(metadata, with(status, http(http)));
    }

    private static Http2Headers http(HttpResponseStatus status) {
        return new DefaultHttp2Headers(false).status(status.codeAsText()).set(HttpHeaderNames.CONTENT_TYPE,
                CONTENT_TYPE);
    }

    private static Http2Headers with(Status status, Http2Headers headers) {
        headers.set(STATUS, AsciiString.of(Integer.toString(status.getCode().value())));
        if (status.getDescription() != null) {
            headers.set(MESSAGE, percentEncoded(status.getDescription()));
        }
        return headers;
    }

    private static Http2Headers with(Metadata metadata, Http2Headers headers) {
        for (String name : metadata.keys()) {
            if (name.endsWith(BINARY_SUFFIX)) {
                for (byte[] value : values(metadata, Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER))) {
                    headers.add(name, AsciiString.of(Base64.getEncoder().withoutPadding().encodeToString(value)));
                }
            } else {
                for (String value : values(metadata, Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER))) {
                    headers.add(name, AsciiString.of(value));
                }
            }
        }
        return headers;
    }

    private static <T> Iterable<T> values(Metadata metadata, Metadata.Key<T> key) {
        Iterable<T> values = metadata.getAll(key);
        return values == null ? Set.of() : values;
    }

    /** Text for {@code grpc-message}: printable ASCII unchanged, everything else as percent-encoded UTF-8. */
    static AsciiString percentEncoded(String text) {
        StringBuilder encoded = new StringBuilder(text.length());
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each >= ' ' && each <= '~' && each != '%') {
                encoded.append((char) each);
            } else {
                encoded.append('%').append(Character.toUpperCase(Character.forDigit(each >> 4 & 15, 16)))
                        .append(Character.toUpperCase(Character.forDigit(each & 15, 16)));
            }
        }
        return AsciiString.of(encoded);
    }

    /**
     * Parses a {@code grpc-timeout} header (at most eight digits and a unit) to nanoseconds. Throws
     * {@link IllegalArgumentException} if it is invalid.
     */
    static long timeoutNanos(CharSequence text) {
        int digits = text.length() - 1;
        if (digits < 1 || digits > 8) {
            throw new IllegalArgumentException("invalid timeout: " + text);
        }
        TimeUnit unit = switch (text.charAt(digits)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw new IllegalArgumentException("invalid timeout: " + text);
        };
        return unit.toNanos(Integer.parseUnsignedInt(text, 0, digits, 10));
    }
}
