package io.myriad.control.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/** Opens channels to one server, directly or through a proxy. Thread-safe. */
final class Dialer {
    /** Java sends a name without dots, such as {@code kubernetes}, in SNI only on request. */
    private static final Pattern SINGLE_LABEL = Pattern.compile("\\p{Alnum}([\\p{Alnum}-]{0,61}\\p{Alnum})?");

    private final URI server;
    private final Authority target;
    private final Route route;
    private final @Nullable ClientTls tls;
    private final @Nullable ClientTls proxyTls;
    private final Set<InetSocketAddress> unreachable;

    /**
     * @param tls the TLS context, or null for plain HTTP
     * @param proxyTls the TLS context of an HTTPS proxy, or null
     * @param unreachable the addresses to which connecting has failed; shared by the dialers of a client
     */
    Dialer(URI server, Route route, @Nullable ClientTls tls, @Nullable ClientTls proxyTls,
            Set<InetSocketAddress> unreachable) {
        this.server = server;
        this.target = Authority.of(server);
        this.route = route;
        this.tls = tls;
        this.proxyTls = proxyTls;
        this.unreachable = unreachable;
    }

    Route route() {
        return route;
    }

    String authority() {
        return server.getAuthority();
    }

    boolean isSecure() { return tls != null; }

    /** Returns the first address of the proxy or server that has not failed; unresolved if it has none. Blocks. */
    InetSocketAddress resolve() {
        Proxy proxy = route.proxy();
        Authority first = proxy == null ? target : proxy.address();
        try {
            // Some tools write 0.0.0.0 into kubeconfigs, for which Java would look up this machine's name.
            List<InetSocketAddress> all = Stream.of(InetAddress.getAllByName(first.host()))
                    .map(address -> address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address)
                    .map(address -> new InetSocketAddress(address, first.port())).toList();
            if (unreachable.containsAll(all)) {
                unreachable.clear();
            }
            return all.stream().filter(address -> !unreachable.contains(address)).findFirst().orElse(all.getFirst());
        } catch (UnknownHostException e) {
            return InetSocketAddress.createUnresolved(first.host(), first.port());
        }
    }

    /**
     * Connects to a result of {@link #resolve}.
     *
     * @param initializer adds the handlers that follow the proxy's
     */
    ChannelFuture connect(EventLoop loop, InetSocketAddress address, Consumer<Channel> initializer) {
        Proxy proxy = route.proxy();
        return new Bootstrap().disableResolver().group(loop).channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, route.connectTimeoutMillis())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (proxy != null && proxyTls != null) {
                            channel.pipeline().addLast(tlsHandler(proxyTls, channel, proxy.address()));
                        }
                        if (proxy != null && tunnels(proxy)) {
                            channel.pipeline().addLast(proxy.tunnel(address));
                        }
                        initializer.accept(channel);
                    }
                })
                .connect(proxy != null && tunnels(proxy)
                        ? InetSocketAddress.createUnresolved(target.host(), target.port())
                        : address)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        unreachable.add(address);
                    }
                });
    }

    private boolean tunnels(Proxy proxy) {
        return isSecure() || proxy.protocol() == Proxy.Protocol.SOCKS5;
    }

    /** Returns the handler for the handshake with a secure server. */
    SslHandler tlsHandler(Channel channel) {
        return tlsHandler(Objects.requireNonNull(tls), channel, target);
    }

    private SslHandler tlsHandler(ClientTls settings, Channel channel, Authority peer) {
        String name = route.serverName().isEmpty() ? peer.host() : route.serverName();
        SslHandler handler = settings.context().newHandler(channel.alloc(), name, peer.port());
        handler.handshakeFuture().addListener(ended -> settings.handshakeEnded(handler));
        if (SINGLE_LABEL.matcher(route.serverName()).matches()) {
            SSLParameters parameters = handler.engine().getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(name)));
            handler.engine().setSSLParameters(parameters);
        }
        handler.setHandshakeTimeoutMillis(route.connectTimeoutMillis());
        return handler;
    }

    /** Returns a request in the form in which it is written to a channel. */
    HttpRequest onWire(HttpRequest request) {
        Proxy proxy = route.proxy();
        return proxy == null || tunnels(proxy) ? request : proxy.forward(server, request);
    }

    /** Describes a failure by its root cause, which has the useful message, such as a certificate's missing name. */
    String describe(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        Proxy proxy = route.proxy();
        return Objects.requireNonNullElse(root.getMessage(), root.toString())
                + (proxy == null ? "" : " (through the proxy " + proxy.address() + ")");
    }
}
