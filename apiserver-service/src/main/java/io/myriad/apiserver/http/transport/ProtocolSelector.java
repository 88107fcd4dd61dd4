package io.myriad.apiserver.http.transport;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslHandler;

import io.myriad.apiserver.http.stream.FramedChunk;

/** Builds a connection's pipeline once TLS has agreed on a protocol. */
final class ProtocolSelector extends ApplicationProtocolNegotiationHandler {
    /** The write buffer water marks of a stream. */
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 << 10, 256 << 10);
    /** The water marks of a connection, which fit whole chunks of a long body. */
    private static final WriteBufferWaterMark CONNECTION_WATER_MARK = new WriteBufferWaterMark(FramedChunk.BYTES,
            2 * FramedChunk.BYTES);
    private static final int FLUSHES_TOGETHER = 64;
    private static final int MAX_LINE_BYTES = 16 << 10;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int CONNECTION_WINDOW_BYTES = 4 << 20;
    private static final Http2StreamFrameToHttpObjectCodec TO_HTTP = new Http2StreamFrameToHttpObjectCodec(true);

    private final HttpListener listener;

    ProtocolSelector(HttpListener listener) {
        super(ApplicationProtocolNames.HTTP_1_1);
        this.listener = listener;
    }

    @Override
    protected void configurePipeline(ChannelHandlerContext ctx, String protocol) {
        ctx.channel().attr(HttpListener.PEER_CERTIFICATES).set(peerCertificates(ctx));
        if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
            configureHttp2(ctx.pipeline());
        } else {
            configureHttp1(ctx);
        }
    }

    private void configureHttp1(ChannelHandlerContext ctx) {
        ctx.channel().config().setWriteBufferWaterMark(WATER_MARK);
        ctx.pipeline().addLast(new Http1Timeouts(listener))
                .addLast(new HttpServerCodec(MAX_LINE_BYTES, listener.limits().maxHeadBytes(), CHUNK_BYTES))
                .addLast(new HttpServerHandler(listener, false));
    }

    private void configureHttp2(ChannelPipeline pipeline) {
        HttpListener.Limits limits = listener.limits();
        pipeline.channel().config().setWriteBufferWaterMark(CONNECTION_WATER_MARK);
        Http2FrameCodec codec = new CodecBuilder()
                .initialSettings(Http2Settings.defaultSettings().maxConcurrentStreams(limits.maxStreams())
                        .initialWindowSize(limits.windowBytes()).maxHeaderListSize(limits.maxHeadBytes()))
                .decoderEnforceMaxRstFramesPerWindow(limits.maxResets(), HttpListener.RESET_WINDOW_SECONDS)
                .gracefulShutdownTimeoutMillis(-1).validateHeaders(true).build();
        pipeline.addLast(codec);
        // Responses that are ready at the same time share a TLS record and a system call.
        pipeline.addLast(new FlushConsolidationHandler(FLUSHES_TOGETHER, true));
        pipeline.addLast(new Http2KeepAlive(listener, codec.connection()));
        pipeline.addLast(new Http2MultiplexHandler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel stream) {
                stream.config().setWriteBufferWaterMark(WATER_MARK);
                stream.pipeline().addLast(TO_HTTP).addLast(new HttpServerHandler(listener, true));
            }
        }));
        pipeline.addLast(new Http2Failures(listener));
        enlargeConnectionWindow(codec.connection());
        pipeline.channel().flush();
        if (listener.draining()) {
            listener.goAway(pipeline.channel());
        }
    }

    /**
     * Builds a codec that schedules the streams of a connection round-robin, one frame each. Netty's default weighted
     * scheduler allots one kilobyte per stream, which splits the initial events of many watches into ten times as many
     * frames.
     */
    private static final class CodecBuilder extends Http2FrameCodecBuilder {
        CodecBuilder() {
            Http2Connection connection = new DefaultHttp2Connection(true);
            UniformStreamByteDistributor turns = new UniformStreamByteDistributor(connection);
            turns.minAllocationChunk(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
            connection.remote().flowController(new DefaultHttp2RemoteFlowController(connection, turns));
            connection(connection);
        }
    }

    /** Enlarges the connection's flow control window, so that one large body cannot block the other streams. */
    private void enlargeConnectionWindow(Http2Connection connection) {
        try {
            connection.local().flowController().incrementWindowSize(connection.connectionStream(),
                    CONNECTION_WINDOW_BYTES);
        } catch (Http2Exception e) {
            listener.connectionFailed(e);
        }
    }

    private static List<X509Certificate> peerCertificates(ChannelHandlerContext ctx) {
        SslHandler handler = ctx.pipeline().get(SslHandler.class);
        if (handler == null) {
            return List.of();
        }
        SSLSession session = handler.engine().getSession();
        try {
            List<X509Certificate> chain = new ArrayList<>();
            for (Certificate certificate : session.getPeerCertificates()) {
                chain.add((X509Certificate) certificate);
            }
            return List.copyOf(chain);
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        listener.connectionFailed(cause);
        ctx.close();
    }
}
