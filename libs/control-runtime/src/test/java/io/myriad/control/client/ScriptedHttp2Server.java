package io.myriad.control.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;

import io.myriad.certificates.Credential;

/** An HTTP/2 server that does nothing by itself: each request waits for the test to answer it. */
final class ScriptedHttp2Server implements AutoCloseable {
    private static final int LIMIT_SECONDS = 30;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Channel listening;

    /** @param maxStreams how many requests it takes at a time on a connection */
    ScriptedHttp2Server(Credential credential, int maxStreams) throws Exception {
        SslContext tls = SslContextBuilder.forServer(credential.privateKey(), credential.certificate())
                .clientAuth(ClientAuth.OPTIONAL).trustManager(InsecureTrustManagerFactory.INSTANCE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2))
                .build();
        listening = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        connection.pipeline().addLast(tls.newHandler(connection.alloc()),
                                Http2FrameCodecBuilder.forServer()
                                        .initialSettings(new Http2Settings().maxConcurrentStreams(maxStreams))
                                        .gracefulShutdownTimeoutMillis(-1).build(),
                                new Http2MultiplexHandler(new Streams()), new Acknowledgements());
                    }
                }).bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).sync().channel();
    }

    /** Answers to pings. */
    private static final class Acknowledgements extends ChannelInboundHandlerAdapter {
        private final Semaphore arrived = new Semaphore(0);

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (frame instanceof Http2PingFrame ping && ping.ack()) {
                arrived.release();
            }
            ReferenceCountUtil.release(frame);
        }
    }

    private final class Streams extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel stream) {
            stream.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object frame) {
                    if (frame instanceof Http2HeadersFrame head) {
                        calls.add(new Call(stream, head.headers().path().toString()));
                    }
                    ReferenceCountUtil.release(frame);
                }
            });
        }
    }

    URI uri() {
        return URI.create("https://127.0.0.1:" + ((InetSocketAddress) listening.localAddress()).getPort());
    }

    /** The next request. */
    Call next() throws InterruptedException {
        Call call = calls.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
        if (call == null) {
            throw new AssertionError("no request in " + LIMIT_SECONDS + " s");
        }
        return call;
    }

    /** Whether no request waits to be looked at. */
    boolean idle() {
        return calls.isEmpty();
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** A request that waits for its answer. */
    record Call(Channel stream, String path) {
        /** Begins an answer with JSON. */
        Call begin() {
            stream.writeAndFlush(new DefaultHttp2HeadersFrame(
                    new DefaultHttp2Headers().status("200").add("content-type", "application/json")));
            return this;
        }

        /** Sends a part of the body. */
        Call send(String text, boolean last) {
            stream.writeAndFlush(new DefaultHttp2DataFrame(
                    Unpooled.copiedBuffer(text, StandardCharsets.UTF_8), last));
            return this;
        }

        void answer(String text) {
            begin().send(text, true);
        }

        /**
         * Tells the client that the server processes this request and those before, and takes no more. Returns when the client
         * has read it.
         */
        void goAway() throws InterruptedException {
            Channel connection = stream.parent();
            connection.write(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
            connection.writeAndFlush(new DefaultHttp2PingFrame(1));
            if (!connection.pipeline().get(Acknowledgements.class).arrived.tryAcquire(LIMIT_SECONDS,
                    TimeUnit.SECONDS)) {
                throw new AssertionError("no answer to a ping in " + LIMIT_SECONDS + " s");
            }
        }

        /** Ends the connection as a process does that is killed. */
        void die() {
            Channel connection = stream.parent();
            connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
        }

        /** The client's certificate. */
        X509Certificate client() throws Exception {
            return (X509Certificate) stream.parent().pipeline().get(SslHandler.class).engine().getSession()
                    .getPeerCertificates()[0];
        }
    }
}
