package io.myriad.allinone;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.http.transport.InProcessTransport;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.HttpCall;
import io.myriad.control.http.HttpReceiver;
import io.myriad.control.http.HttpRequest;
import io.myriad.control.http.ServerConnection;
import io.myriad.starter.logging.ServiceName;

/**
 * A connection whose requests are direct calls of an API server in this JVM. If the server is not running, they fail
 * like connections to a closed port.
 */
final class InProcessConnection implements ServerConnection {
    private final URI server;
    private final Credentials credentials;
    private final String service = ServiceName.current();

    InProcessConnection(URI server, Credentials credentials) {
        this.server = server;
        this.credentials = credentials;
    }

    @Override
    public HttpCall send(HttpRequest request, HttpReceiver receiver) {
        HttpHeaders headers = new DefaultHttpHeaders().set(HttpHeaderNames.HOST, server.getAuthority());
        for (int i = 0; i < request.fields().size(); i += 2) {
            headers.add(request.fields().get(i), request.fields().get(i + 1));
        }
        InProcessTransport.Call call = InProcessTransport.send(server.getPort(), request.method(), request.target(),
                headers, request.body(), credentials.certificates(), new Answer(receiver, service));
        if (call == null) {
            receiver.failed(new ConnectException("Connection refused: " + server.getAuthority()));
            return () -> {};
        }
        return call::cancel;
    }

    @Override
    public int capacity() {
        return InProcessTransport.served(server.getPort()) ? Integer.MAX_VALUE : 0;
    }

    @Override
    public void close() {
        // The server aborts in-flight requests when it stops, and callers cancel their own.
    }

    /**
     * Receives a response on a thread that another service may have started, and attributes that thread's log messages
     * to the requesting service.
     */
    private record Answer(HttpReceiver receiver, String service) implements InProcessTransport.Receiver {
        private HttpReceiver enter() {
            ServiceName.set(service);
            return receiver;
        }

        @Override
        public void head(int status, HttpHeaders headers) {
            enter().head(status, headers::get);
        }

        @Override
        public void piece(byte[] data) {
            enter().piece(data);
        }

        @Override
        public void end() {
            enter().end();
        }

        @Override
        public void broke(String why) {
            enter().failed(new IOException(why));
        }
    }
}
