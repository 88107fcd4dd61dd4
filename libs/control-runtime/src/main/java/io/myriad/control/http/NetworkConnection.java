package io.myriad.control.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * A network connection to one server. It uses HTTP/2 if ALPN negotiates it, otherwise one HTTP/1.1 connection per
 * concurrent request. Non-volatile fields are confined to the event loop.
 */
final class NetworkConnection implements ServerConnection {
    /** Single sign-on gateways set large cookies. */
    private static final int HEADER_BYTES_MAX = 1 << 20;

    private final Dialer dialer;
    private final EventLoop loop;
    private final Executor threads;
    private final Runnable onGoAway;
    /** The exchanges that wait for a connection. */
    private final ArrayDeque<HttpExchange> waiting = new ArrayDeque<>();
    private final Queue<Http1ClientHandler> idle = new ArrayDeque<>();
    private final Set<Channel> channels = new HashSet<>();
    private @Nullable Http2ClientHandler streams;
    private @Nullable InetSocketAddress address;
    private boolean http1;
    private int connecting;
    private boolean closed;
    /** The error if the server could not be reached, otherwise null. */
    private @Nullable ConnectException unreachable;
    private boolean goAwayReceived;
    /** Whether the connection counts toward the {@link HandshakeLimit}. */
    private boolean handshaking;
    private volatile int capacity = Integer.MAX_VALUE;
    private volatile boolean heard;

    /**
     * Starts connecting.
     *
     * @param threads runs receivers, which may block
     * @param onGoAway called once when the server asks the client to reconnect
     */
    NetworkConnection(Dialer dialer, EventLoop loop, Executor threads, Runnable onGoAway) {
        this.dialer = dialer;
        this.loop = loop;
        this.threads = threads;
        this.onGoAway = onGoAway;
        this.http1 = !dialer.isSecure();
        // The limit and name resolution block, so they must not run on the event loop.
        threads.execute(() -> {
            dialer.route().handshakes().acquire();
            InetSocketAddress resolved = dialer.resolve();
            loop.execute(() -> resolved(resolved));
        });
    }

    // ---- requests

    @Override
    public HttpCall send(HttpRequest request, HttpReceiver receiver) {
        HttpExchange exchange = new HttpExchange(dialer.onWire(request), receiver, threads, loop);
        loop.execute(() -> send(exchange));
        return exchange;
    }

    private void send(HttpExchange exchange) {
        if (unreachable != null) {
            exchange.fail(unreachable);
        } else if (capacity == 0) {
            exchange.fail(new RefusedRequestException("connection is closing"));
        } else if (streams != null) {
            streams.send(exchange);
        } else {
            waiting.add(exchange);
            sendWaiting();
        }
    }

    private void sendWaiting() {
        while (!waiting.isEmpty() && !idle.isEmpty()) {
            HttpExchange next = waiting.remove();
            if (!next.ended() && !idle.remove().send(next)) {
                waiting.addFirst(next);
            }
        }
        if (http1 && address != null) {
            while (connecting < waiting.size()) {
                connect(address);
            }
        }
    }

    @Override
    public boolean isRemote() { return true; }

    @Override
    public boolean ping() {
        boolean answered = heard;
        heard = false;
        loop.execute(() -> {
            if (streams != null) {
                streams.ping();
            }
        });
        return answered;
    }

    @Override
    public int capacity() {
        return capacity;
    }

    @Override
    public void close() {
        loop.execute(() -> {
            closed = true;
            fail(new IOException("connection closed"));
            Set.copyOf(channels).forEach(Channel::close);
        });
    }

    // ---- connecting

    private void resolved(InetSocketAddress resolved) {
        handshaking = true;
        if (resolved.isUnresolved()) {
            failToConnect(new ConnectException("lookup " + resolved.getHostString() + ": no such host"));
            return;
        }
        address = resolved;
        connect(resolved);
    }

    private void connect(InetSocketAddress to) {
        if (closed) {
            handshakeEnded();
            return;
        }
        connecting++;
        dialer.connect(loop, to, this::opened).addListener(connected -> {
            if (!connected.isSuccess()) {
                connecting--;
                failToConnect(connected.cause());
            }
        });
    }

    private void handshakeEnded() {
        if (handshaking) {
            handshaking = false;
            dialer.route().handshakes().release();
        }
    }

    private void opened(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(gone -> channels.remove(channel));
        if (!dialer.isSecure()) {
            http1(channel);
            return;
        }
        SslHandler handler = dialer.tlsHandler(channel);
        ChannelHandler handshakeErrors = new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                if (!ClientTls.isWorthRepeating(handler)) {
                    failToConnect(cause);
                }
                context.close();
            }
        };
        // Only this future reports every failure, including handshake timeouts and broken connections. Netty's
        // ApplicationProtocolNegotiationHandler would also mistake the handshake with an HTTPS proxy for the server's.
        handler.handshakeFuture().addListener(ended -> {
            if (ended.isSuccess()) {
                channel.pipeline().remove(handshakeErrors);
                negotiated(channel, handler.applicationProtocol());
            } else if (ClientTls.isWorthRepeating(handler) && address != null) {
                connecting--;
                channel.close();
                connect(address);
            } else {
                connecting--;
                failToConnect(ended.cause() instanceof ClosedChannelException
                        ? new IOException("connection closed during the TLS handshake")
                        : ended.cause());
                channel.close();
            }
        });
        channel.pipeline().addLast(handler, handshakeErrors);
    }

    private void negotiated(Channel channel, @Nullable String protocol) {
        if (ApplicationProtocolNames.HTTP_2.equals(protocol)) {
            channel.pipeline().addLast(new IdleStateHandler(dialer.route().silenceSeconds(), 0, 0),
                    Http2ClientHandler.create(AsciiString.of(dialer.authority()), this));
            channel.flush();
        } else {
            http1 = true;
            http1(channel);
        }
    }

    private void http1(Channel channel) {
        channel.pipeline().addLast(
                new HttpClientCodec(new HttpDecoderConfig().setMaxHeaderSize(HEADER_BYTES_MAX), false, false),
                new Http1ClientHandler(dialer.authority(), this));
    }

    /** Marks the server as unreachable. Later requests fail with the same error. */
    private void failToConnect(Throwable cause) {
        ConnectException why = fail(cause);
        if (!closed && unreachable == null) {
            unreachable = why;
        }
    }

    /** Fails the waiting requests, none of which was sent, and returns the exception. */
    private ConnectException fail(Throwable cause) {
        handshakeEnded();
        capacity = 0;
        ConnectException why = new ConnectException(dialer.describe(cause));
        why.initCause(cause);
        while (!waiting.isEmpty()) {
            waiting.remove().fail(why);
        }
        return why;
    }

    // ---- callbacks from the protocol handlers

    /** Called when HTTP/2 frames arrive. */
    void heard() {
        if (!heard) {
            heard = true;
        }
    }

    /** Called once the server has announced its maximum number of concurrent streams. */
    void established(Http2ClientHandler carrier, int maxStreams) {
        handshakeEnded();
        if (capacity != 0) {
            capacity = Math.max(1, maxStreams);
        }
        streams = carrier;
        while (!waiting.isEmpty()) {
            carrier.send(waiting.remove());
        }
    }

    /**
     * Called when the server asks the client to reconnect. It may do so with every response; only the first call
     * counts.
     */
    void onGoAway() {
        if (!goAwayReceived) {
            goAwayReceived = true;
            onGoAway.run();
        }
    }

    /** Called when the HTTP/2 connection accepts no further requests. */
    void leave() {
        handshakeEnded();
        capacity = 0;
        if (!waiting.isEmpty()) {
            fail(new IOException("connection closed"));
        }
    }

    /** Called when an HTTP/1.1 connection is established. */
    void connected(Http1ClientHandler carrier) {
        handshakeEnded();
        connecting--;
        idle(carrier);
    }

    /** Called when an HTTP/1.1 connection becomes idle. */
    void idle(Http1ClientHandler carrier) {
        idle.add(carrier);
        sendWaiting();
    }

    void gone(Http1ClientHandler carrier) {
        idle.remove(carrier);
    }
}
