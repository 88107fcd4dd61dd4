package io.myriad.cli.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

import io.myriad.cli.error.UserError;
import io.myriad.control.client.KubeConfig;
import io.myriad.control.http.Network;

/**
 * Sends one GET at a time over HTTP/2 and TLS, reads the answer as fast as it comes and only counts its bytes. Its flow control windows are those of Go's client,
 * so that a server sees what it sees from client-go.
 */
final class ListClient implements AutoCloseable {
    private static final int STREAM_WINDOW_BYTES = 4 << 20;
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;
    private static final int ANSWER_LIMIT_SECONDS = 120;
    private static final int HTTPS_PORT = 443;

    private final URI server;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel connection;

    private final Supplier<@Nullable String> token;

    private ListClient(URI server, InetSocketAddress address, SslContext tls, Supplier<@Nullable String> token)
            throws InterruptedException {
        this.server = server;
        this.token = token;
        this.connection = new Bootstrap().group(loops).channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        Http2FrameCodec codec = Http2FrameCodecBuilder.forClient()
                                .initialSettings(Http2Settings.defaultSettings().pushEnabled(false)
                                        .initialWindowSize(STREAM_WINDOW_BYTES))
                                .build();
                        channel.pipeline().addLast(tls.newHandler(channel.alloc(), server.getHost(), address.getPort()),
                                codec,
                                new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
                    }
                }).connect(address).sync().channel();
        connection.pipeline().get(SslHandler.class).handshakeFuture().sync();
        Http2FrameCodec codec = connection.pipeline().get(Http2FrameCodec.class);
        connection.eventLoop().submit(() -> {
            try {
                codec.connection().local().flowController().incrementWindowSize(
                        codec.connection().connectionStream(), CONNECTION_WINDOW_BYTES - 65_535);
                connection.flush();
            } catch (Http2Exception e) {
                throw new IllegalStateException(e);
            }
        }).sync();
    }

    /** Connects to the server of a kubeconfig. */
    static ListClient connect(KubeConfig config) throws IOException, InterruptedException {
        URI server = config.server();
        if (!server.getScheme().equals("https")) {
            throw new UserError("lists are measured over HTTPS, but the server is " + server);
        }
        InetSocketAddress address = new InetSocketAddress(server.getHost(),
                server.getPort() < 0 ? HTTPS_PORT : server.getPort());
        if (address.isUnresolved()) {
            throw new UserError("lookup " + server.getHost() + ": no such host");
        }
        return new ListClient(server, address,
                Network.tls(config.credentials().identity().get(), config.credentials().trust()),
                config.credentials().bearerToken());
    }

    /**
     * An answer.
     *
     * @param bytes of its body
     * @param nanos from the request to the last byte
     */
    record Answer(long bytes, long nanos) {}

    /**
     * Gets a path.
     *
     * @throws IOException when the answer is not 200, or there is none
     */
    Answer get(String path, String accept) throws IOException, InterruptedException {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        Channel stream = new Http2StreamChannelBootstrap(connection).handler(new Counter(answer)).open().sync()
                .getNow();
        Http2Headers headers = new DefaultHttp2Headers().method("GET").scheme("https").authority(server.getAuthority())
                .path(path).add("accept", accept).add("user-agent", Target.USER_AGENT);
        String bearer = token.get();
        if (bearer != null) {
            headers.add("authorization", "Bearer " + bearer);
        }
        stream.writeAndFlush(new DefaultHttp2HeadersFrame(headers, true));
        try {
            return answer.get(ANSWER_LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException("GET " + path + ": no answer within " + ANSWER_LIMIT_SECONDS + " s", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException("GET " + path + ": " + (cause == null ? "failed" : cause.getMessage()), e);
        }
    }

    private static final class Counter extends SimpleChannelInboundHandler<Http2StreamFrame> {
        private final CompletableFuture<Answer> answer;
        private final long start = System.nanoTime();
        private long bytes;

        Counter(CompletableFuture<Answer> answer) {
            this.answer = answer;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
            switch (frame) {
                case Http2HeadersFrame headers -> {
                    if (headers.headers().status() != null && !"200".contentEquals(headers.headers().status())) {
                        answer.completeExceptionally(new IOException("answer " + headers.headers().status()));
                    }
                    ended(headers.isEndStream());
                }
                case Http2DataFrame data -> {
                    bytes += data.content().readableBytes();
                    ended(data.isEndStream());
                }
                case Http2ResetFrame reset -> answer.completeExceptionally(
                        new IOException("reset: " + Http2Error.valueOf(reset.errorCode())));
                default -> { // settings, priorities: nothing to count
                }
            }
        }

        private void ended(boolean end) {
            if (end) {
                answer.complete(new Answer(bytes, System.nanoTime() - start));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            answer.completeExceptionally(new IOException("connection closed"));
        }
    }

    @Override
    public void close() {
        connection.close().syncUninterruptibly();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
