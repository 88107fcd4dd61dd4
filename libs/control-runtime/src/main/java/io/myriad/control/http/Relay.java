package io.myriad.control.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Lets another HTTP library use a client's route and credentials, as {@code kubectl proxy} does. It listens on the
 * loopback, and serves only requests that carry its random token. Each connection carries one request, which may be an
 * upgrade to WebSocket.
 */
public final class Relay implements AutoCloseable {
    private static final int TOKEN_BYTES = 32;
    private static final int BODY_BYTES_MAX = 4 << 20;
    private static final Set<String> REPLACED_HEADERS = Set.of("authorization", "host", "connection");

    /**
     * The credentials of one request.
     *
     * @param fields alternating header names and values
     * @param renew called after a 401; returns whether there are new credentials, and may block
     */
    public record Authentication(@Nullable CredentialChain identity, List<String> fields, BooleanSupplier renew) {}

    private final URI server;
    private final Network network;
    private final Supplier<Authentication> authentication;
    private final String token;
    private final EventLoop loop = Network.nextLoop();
    private final ChannelGroup channels = new DefaultChannelGroup(loop, true);
    private final InetSocketAddress address;

    /** @param authentication called for each request; may block */
    public Relay(URI server, @Nullable TrustManager trust, Route route, Supplier<Authentication> authentication) {
        this.server = server;
        this.network = new Network(trust, route, Thread::startVirtualThread);
        this.authentication = authentication;
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        this.token = HexFormat.of().formatHex(random);
        Channel listener = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        channels.add(client);
                        client.pipeline().addLast(new HttpRequestDecoder(), new HttpObjectAggregator(BODY_BYTES_MAX),
                                new RequestHandler());
                    }
                }).bind(InetAddress.getLoopbackAddress(), 0).syncUninterruptibly().channel();
        channels.add(listener);
        this.address = (InetSocketAddress) listener.localAddress();
    }

    public String url() {
        return "http://" + NetUtil.toSocketAddressString(address);
    }

    /** Returns the bearer token that requests must carry. */
    public String token() {
        return token;
    }

    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
    }

    private final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            HttpHeaders headers = request.headers();
            if (!MessageDigest.isEqual(("Bearer " + token).getBytes(UTF_8),
                    headers.get("authorization", "").getBytes(UTF_8))) {
                RelayedRequest.refuse(context.channel(), HttpResponseStatus.UNAUTHORIZED, "invalid token");
                return;
            }
            List<String> fields = new ArrayList<>(List.of("host", server.getAuthority(), "connection",
                    headers.contains("upgrade") ? "Upgrade" : "close"));
            for (Map.Entry<String, String> header : headers) {
                String name = header.getKey().toLowerCase(Locale.ROOT);
                if (!REPLACED_HEADERS.contains(name)) {
                    fields.addAll(List.of(name, header.getValue()));
                }
            }
            context.pipeline().remove(HttpRequestDecoder.class);
            Thread.startVirtualThread(new RelayedRequest(server, network, authentication, context.channel(),
                    new HttpRequest(request.method().name(), server.getRawPath() + request.uri(), fields,
                            ByteBufUtil.getBytes(request.content())))::send);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do if closing fails.
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
