package io.myriad.control.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * A network connection to one server. It uses HTTP/2 if ALPN negotiates it, otherwise one HTTP/1.1 connection per
 * concurrent request. Non-volatile fields are confined to the event loop.
 */
final class NetworkConnection implements ServerConnection {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** A server that has been idle for this long is pinged, and disconnected after the same time again. */
    private static final int SILENCE_SECONDS = 10;

    private final URI server;
    private final @Nullable SslContext tls;
    private final @Nullable URI proxy;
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
    private volatile int capacity = Integer.MAX_VALUE;

    /**
     * Starts connecting.
     *
     * @param tls the TLS context, or null for plain HTTP
     * @param proxy the proxy, or null to connect directly
     * @param threads runs receivers, which may block
     * @param onGoAway called once when the server asks the client to reconnect
     */
    NetworkConnection(URI server, @Nullable SslContext tls, @Nullable URI proxy, EventLoop loop, Executor threads,
            Runnable onGoAway) {
        this.server = server;
        this.tls = tls;
        this.proxy = proxy;
        this.loop = loop;
        this.threads = threads;
        this.onGoAway = onGoAway;
        this.http1 = tls == null;
        // Name resolution blocks, so it must not run on the event loop.
        threads.execute(() -> {
            InetSocketAddress resolved = proxy == null ? new InetSocketAddress(host(), port()) : Proxies.address(proxy);
            loop.execute(() -> resolved(resolved));
        });
    }

    private String host() {
        String host = server.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private int port() {
        return server.getPort() >= 0 ? server.getPort() : tls == null ? 80 : 443;
    }

    // ---- requests

    @Override
    public HttpCall send(HttpRequest request, HttpReceiver receiver) {
        HttpExchange exchange = new HttpExchange(request, receiver, threads, loop);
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
        if (resolved.isUnresolved()) {
            failToConnect(new ConnectException("lookup " + resolved.getHostString() + ": no such host"));
            return;
        }
        address = resolved;
        connect(resolved);
    }

    private void connect(InetSocketAddress to) {
        if (closed) {
            return;
        }
        connecting++;
        Bootstrap bootstrap = new Bootstrap();
        if (proxy != null) {
            bootstrap.disableResolver(); // The proxy resolves the server's name.
        }
        bootstrap.group(loop).channel(NioSocketChannel.class).option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (proxy != null) {
                            channel.pipeline().addLast(Proxies.handler(proxy, to));
                        }
                        opened(channel);
                    }
                }).connect(proxy == null ? to : InetSocketAddress.createUnresolved(host(), port()))
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        connecting--;
                        failToConnect(connected.cause());
                    }
                });
    }

    private void opened(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(gone -> channels.remove(channel));
        if (tls == null) {
            http1(channel);
            return;
        }
        SslHandler handler = tls.newHandler(channel.alloc(), host(), port());
        handler.setHandshakeTimeoutMillis(CONNECT_TIMEOUT_MILLIS);
        // Only this future reports every failure, including handshake timeouts and broken connections.
        handler.handshakeFuture().addListener(ended -> {
            if (!ended.isSuccess()) {
                connecting--;
                failToConnect(ended.cause() instanceof ClosedChannelException
                        ? new IOException("connection closed during the TLS handshake")
                        : ended.cause());
                channel.close();
            }
        });
        channel.pipeline().addLast(handler, new ApplicationProtocolNegotiationHandler(
                ApplicationProtocolNames.HTTP_1_1) {
            @Override
            protected void configurePipeline(ChannelHandlerContext context, String protocol) {
                if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                    channel.pipeline().addLast(new IdleStateHandler(SILENCE_SECONDS, 0, 0), Http2ClientHandler.create(
                            AsciiString.of(server.getAuthority()), NetworkConnection.this));
                    channel.flush();
                } else {
                    http1 = true;
                    http1(channel);
                }
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                context.close(); // fails the handshake; Netty would log the cause with its stack
            }
        });
    }

    private void http1(Channel channel) {
        channel.pipeline().addLast(new HttpClientCodec(), new Http1ClientHandler(server.getAuthority(), this));
    }

    /** Marks the server as unreachable. Later requests fail with the same error. */
    private void failToConnect(Throwable cause) {
        ConnectException why = fail(cause);
        if (!closed) {
            unreachable = why;
        }
    }

    /** Fails the waiting requests, none of which was sent, and returns the exception. */
    private ConnectException fail(Throwable cause) {
        capacity = 0;
        Throwable root = cause; // the root cause has the useful message, such as a certificate's missing name
        while (root.getCause() != null) {
            root = root.getCause();
        }
        ConnectException why = new ConnectException(root.getMessage() == null ? root.toString() : root.getMessage());
        why.initCause(cause);
        while (!waiting.isEmpty()) {
            waiting.remove().fail(why);
        }
        return why;
    }

    // ---- callbacks from the protocol handlers

    /** Called once the server has announced its maximum number of concurrent streams. */
    void established(Http2ClientHandler carrier, int maxStreams) {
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
        capacity = 0;
        if (!waiting.isEmpty()) {
            fail(new IOException("connection closed"));
        }
    }

    /** Called when an HTTP/1.1 connection is established. */
    void connected(Http1ClientHandler carrier) {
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
