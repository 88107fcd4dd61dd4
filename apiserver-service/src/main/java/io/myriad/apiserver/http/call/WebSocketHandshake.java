package io.myriad.apiserver.http.call;

import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseStream;

/**
 * The WebSocket opening handshake (RFC 6455, section 4.2), as kube-apiserver performs it: an Origin header is required
 * but not checked, and the client may offer one subprotocol, which is accepted whatever its name. A bearer token may be
 * sent as an additional subprotocol, because browsers cannot set other headers.
 */
public final class WebSocketHandshake {
    private static final String TOKEN_PREFIX = "base64url.bearer.authorization.k8s.io.";
    private static final String PROTOCOL = "Sec-WebSocket-Protocol";
    private static final String VERSION = "13";
    /** The subprotocols for byte streams. */
    private static final Map<String, NettyStream.Form> BYTES = Map.of(
            "binary.k8s.io", NettyStream.Form.BINARY_MESSAGES, "base64.binary.k8s.io",
            NettyStream.Form.BASE64_MESSAGES);
    /** The GUID from which Sec-WebSocket-Accept is computed (RFC 6455, section 1.3). */
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private WebSocketHandshake() {}

    /** Whether the request is a WebSocket upgrade. */
    public static boolean isRequested(HttpCall call) {
        return call.header("Upgrade").equalsIgnoreCase("websocket") && call.headers().getAll("Connection").stream()
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("upgrade"));
    }

    /**
     * Returns the bearer token among the WebSocket subprotocols, or null.
     *
     * @throws StatusException 401 if it is malformed or is the only subprotocol
     */
    public static @Nullable String token(HttpCall call) {
        if (!isRequested(call)) {
            return null;
        }
        List<String> offered = offered(call.headers());
        List<String> tokens = offered.stream().filter(WebSocketHandshake::isToken).toList();
        if (tokens.isEmpty()) {
            return null;
        }
        if (tokens.size() > 1 || offered.size() == 1) {
            throw unauthorized();
        }
        try {
            byte[] token = Base64.getUrlDecoder().decode(tokens.getFirst().substring(TOKEN_PREFIX.length()));
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(token)).toString();
            return text.isEmpty() ? null : text;
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw unauthorized();
        }
    }

    /** Removes bearer tokens from the subprotocols, whether or not they were used. */
    public static void removeToken(HttpHeaders headers) {
        if (headers.contains(PROTOCOL)) {
            List<String> offered = offered(headers);
            if (offered.removeIf(WebSocketHandshake::isToken)) {
                headers.set(PROTOCOL, offered.isEmpty() ? List.of() : List.of(String.join(",", offered)));
            }
        }
    }

    private static StatusException unauthorized() {
        return new StatusException(Status.of(StatusReason.UNAUTHORIZED, "Unauthorized"));
    }

    private static boolean isToken(String protocol) {
        return protocol.startsWith(TOKEN_PREFIX);
    }

    private static List<String> offered(HttpHeaders headers) {
        List<String> protocols = new ArrayList<>();
        for (String header : headers.getAll(PROTOCOL)) {
            for (String protocol : header.split(",")) {
                if (!protocol.isBlank()) {
                    protocols.add(protocol.strip());
                }
            }
        }
        return protocols;
    }

    /**
     * Opens a WebSocket for sending messages.
     *
     * @param text whether messages are text rather than binary
     * @return the stream, which sends one message per write; null if the handshake was rejected with an error response
     */
    public static @Nullable ResponseStream open(HttpCall call, boolean text) {
        if (!valid(call)) {
            return null;
        }
        if (!isOrigin(call.header("Origin"))) {
            return refuse(call, 403, "");
        }
        List<String> protocols = offered(call.headers());
        if (protocols.size() > 1) {
            return refuse(call, 400, "");
        }
        return accept(call, protocols, text ? NettyStream.Form.TEXT_MESSAGES : NettyStream.Form.BINARY_MESSAGES);
    }

    /**
     * Opens a WebSocket for a byte stream, such as a log. The first known subprotocol that the client offers is
     * selected, and no Origin is required. As upstream, the first message is empty.
     *
     * @return the stream; null if the handshake was rejected with an error response
     */
    public static @Nullable ResponseStream openBytes(HttpCall call) {
        if (!valid(call)) {
            return null;
        }
        List<String> offered = offered(call.headers());
        List<String> chosen = offered.stream().filter(BYTES::containsKey).limit(1).toList();
        if (chosen.isEmpty() && !offered.isEmpty()) {
            return refuse(call, 403, "");
        }
        ResponseStream stream = accept(call, chosen,
                BYTES.getOrDefault(String.join("", chosen), NettyStream.Form.BINARY_MESSAGES));
        stream.write(Unpooled.EMPTY_BUFFER);
        stream.flush();
        return stream;
    }

    /** Returns the first offered subprotocol that matches, or null. */
    public static @Nullable String find(HttpCall call, Predicate<String> fits) {
        return isRequested(call) ? offered(call.headers()).stream().filter(fits).findFirst().orElse(null) : null;
    }

    /**
     * Opens a bidirectional binary WebSocket.
     *
     * @param protocol one of the offered subprotocols
     * @param messages receives the client's messages, one per write
     * @return the stream, which sends one message per write; null if the handshake was rejected with an error response
     */
    public static @Nullable ResponseStream openDuplex(HttpCall call, String protocol, OutputStream messages) {
        return valid(call) ? call.duplexWebSocket(accepted(call, List.of(protocol)), messages) : null;
    }

    /** Validates the handshake's key and version, and sends an error response if they are invalid. */
    private static boolean valid(HttpCall call) {
        if (call.header("Sec-WebSocket-Key").isEmpty()) {
            refuse(call, 400, "mismatch challenge/response");
            return false;
        }
        if (!call.header("Sec-WebSocket-Version").equals(VERSION)) {
            call.responseHeaders().set("Sec-WebSocket-Version", VERSION);
            refuse(call, 400, "missing or bad WebSocket Version");
            return false;
        }
        return true;
    }

    private static ResponseStream accept(HttpCall call, List<String> protocols, NettyStream.Form form) {
        return call.webSocket(accepted(call, protocols), form);
    }

    private static HttpHeaders accepted(HttpCall call, List<String> protocols) {
        HttpHeaders headers = new DefaultHttpHeaders().add("Upgrade", "websocket").add("Connection", "Upgrade")
                .add("Sec-WebSocket-Accept", accept(call.header("Sec-WebSocket-Key")));
        if (!protocols.isEmpty()) {
            headers.add(PROTOCOL, protocols.getFirst());
        }
        return headers;
    }

    private static @Nullable ResponseStream refuse(HttpCall call, int code, String text) {
        call.closeConnectionGracefully();
        call.responseHeaders().remove("Content-Type");
        call.respond(code, text.getBytes(StandardCharsets.US_ASCII));
        return null;
    }

    /** Whether the text is an absolute URI or path, as allowed in a request line. */
    private static boolean isOrigin(String text) {
        try {
            return text.startsWith("/") || new URI(text).isAbsolute();
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static String accept(String key) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            digest.update(key.getBytes(StandardCharsets.ISO_8859_1));
            digest.update(ACCEPT_SUFFIX.getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
