package io.myriad.apiserver.http.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.call.HttpCall;

/**
 * Sends requests from clients in the same JVM to a listener without a socket. They pass the same handler as all
 * others, without encryption, framing and copying. The client's certificate is verified as usual, but not its private
 * key: code in this JVM could read the server's own key as well.
 */
public final class InProcessTransport {
    private static final Map<Integer, HttpListener> LISTENERS = new ConcurrentHashMap<>();

    /** Receives a response, in order, on one thread at a time. Nothing more is delivered until a callback returns. */
    public interface Receiver {
        /** Receives the status and the headers. */
        void head(int status, HttpHeaders headers);

        /** Receives a part of the body, and takes ownership of the array. */
        void piece(byte[] data);

        /** The body is complete. */
        void end();

        /** The response was aborted before the body was complete. */
        void broke(String reason);
    }

    /** An in-flight request. */
    public interface Call {
        /** Cancels the request; nothing further is delivered. */
        void cancel();
    }

    private InProcessTransport() {}

    static void opened(HttpListener listener) {
        LISTENERS.put(listener.port(), listener);
    }

    static void closed(HttpListener listener) {
        LISTENERS.values().remove(listener);
    }

    /** Whether a listener in this JVM is bound to the port and accepts requests. */
    public static boolean served(int port) {
        HttpListener listener = LISTENERS.get(port);
        return listener != null && !listener.draining();
    }

    /**
     * Sends a request.
     *
     * @param target the path and query
     * @param headers the request headers, of which the server takes ownership
     * @param certificates the client's chain, leaf first, or empty
     * @return the call, or null if no listener is bound to the port
     */
    public static @Nullable Call send(int port, String method, String target, HttpHeaders headers,
            byte[] body, List<X509Certificate> certificates, Receiver receiver) {
        HttpListener listener = LISTENERS.get(port);
        if (listener == null || listener.draining()) {
            return null;
        }
        InProcessResponse answer = new InProcessResponse(listener,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                receiver);
        HttpCall call = RequestTargets.call(method, target, headers, body, certificates, answer);
        if (call == null) {
            throw new IllegalArgumentException("not a path: " + target);
        }
        listener.remember(answer);
        listener.dispatchLocal(call);
        return answer;
    }
}
