package io.myriad.store.grpc;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/2 connection whose streams become gRPC calls. Runs on the event loop, except for {@link #execute} and
 * immutable fields. All output of one event loop turn is flushed once at its end.
 */
final class GrpcConnection extends Http2ConnectionHandler {

    private static final Logger log = LoggerFactory.getLogger(GrpcConnection.class);

    /** Payload of the PING that follows the first GOAWAY. Keepalive pings have 0. */
    private static final long SHUTDOWN_PING = 1;

    private final GrpcServer server;
    private final EventLoop loop;
    private final Attributes attributes;
    private final Http2RemoteFlowController flow;
    private final FrameBuffer frames;
    private final KeepaliveEnforcer pings;
    private final Http2Connection.PropertyKey callKey;
    private final Runnable flush = this::flushNow;
    private boolean reading;
    private boolean flushDue;
    /** The number of open streams whose calls have a single response. */
    private int unanswered;
    /** Whether the connection is shutting down, and the grace period of streaming calls has ended. */
    private boolean graceOver;
    private boolean closing;
    /** Whether requests may still arrive that the client sent before it saw the first GOAWAY. */
    private boolean awaitingPingAck;

    private GrpcConnection(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings,
            GrpcServer server, Channel channel) {
        super(decoder, encoder, settings);
        this.server = server;
        this.loop = channel.eventLoop();
        this.attributes = attributes(channel);
        this.flow = encoder.flowController();
        // Netty's headers encoder is its own configuration object. It must be shared: the client tracks a single HPACK
        // table.
        this.frames = new FrameBuffer((Http2HeadersEncoder) encoder.configuration().headersConfiguration());
        this.pings = new KeepaliveEnforcer(server.settings().pingMillis(), System::nanoTime);
        this.callKey = connection().newKey();
        connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                GrpcCall<?, ?> call = stream.getProperty(callKey);
                if (call != null) {
                    call.streamClosed();
                    if (call.answersOnce() && --unanswered == 0 && graceOver) {
                        execute(GrpcConnection.this::closeIfDrained);
                    }
                }
            }
        });
        decoder.frameListener(new Frames());
    }

    static GrpcConnection create(GrpcServer server, Channel channel) {
        return new Builder(server, channel).build();
    }

    private static Attributes attributes(Channel channel) {
        Attributes.Builder attributes = Attributes.newBuilder()
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress())
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress());
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            SSLSession session = tls.engine().getSession();
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        return attributes.build();
    }

    /** Configures Netty's HTTP/2 codec. */
    private static final class Builder extends AbstractHttp2ConnectionHandlerBuilder<GrpcConnection, Builder> {
        private final GrpcServer server;
        private final Channel channel;

        Builder(GrpcServer server, Channel channel) {
            this.server = server;
            this.channel = channel;
        }

        @Override
        protected GrpcConnection build() {
            GrpcSettings settings = server.settings();
            Http2Connection connection = new DefaultHttp2Connection(true);
            connection.remote().flowController(
                    new DefaultHttp2RemoteFlowController(connection, new UniformStreamByteDistributor(connection)));
            // A call that does not consume its requests must not exhaust the connection's window for other calls.
            connection.local().flowController(new DefaultHttp2LocalFlowController(connection,
                    DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
            connection(connection);
            initialSettings(new Http2Settings().initialWindowSize(settings.windowBytes())
                    .maxConcurrentStreams(settings.maxCalls()).maxHeaderListSize(settings.maxHeaderBytes()));
            decoderEnforceMaxRstFramesPerWindow(settings.maxResets(), settings.resetSeconds());
            encoderEnforceMaxRstFramesPerWindow(settings.maxResets(), settings.resetSeconds());
            gracefulShutdownTimeoutMillis(settings.drainMillis());
            return super.build();
        }

        @Override
        protected GrpcConnection build(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder,
                Http2Settings settings) {
            return new GrpcConnection(decoder, encoder, settings, server, channel);
        }
    }

    FrameBuffer frames() {
        return frames;
    }

    Attributes attributes() {
        return attributes;
    }

    boolean inEventLoop() {
        return loop.inEventLoop();
    }

    /**
     * Runs a task on the event loop. Thread-safe. The task is dropped if the server, and with it all calls, has shut
     * down.
     */
    void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            log.debug("An answer came after the end of the server");
        }
    }

    private ChannelHandlerContext context() {
        return flow.channelHandlerContext();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        super.handlerAdded(context);
        decoder().flowController().incrementWindowSize(connection().connectionStream(),
                server.settings().windowBytes() - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    }

    /**
     * Sends GOAWAY, and closes the connection after the in-flight requests. A client cannot tell whether an interrupted
     * write was applied, whereas it resumes a watch on another member.
     *
     * <p>The first GOAWAY refuses no stream, because Netty closes the whole connection on data of a refused one. The
     * second follows when the client has acknowledged a PING, and so has seen the first (RFC 9113, section 6.8).
     */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
        context.channel().closeFuture().addListener(_ -> promise.trySuccess());
        if (closing) {
            return;
        }
        closing = true;
        if (connection().goAwaySent() || !context.channel().isActive()) {
            // Netty completes its promise only if it closes the channel itself.
            super.close(context, context.newPromise());
        } else {
            awaitingPingAck = true;
            // Bypasses the connection's state, or Netty would close the channel as soon as it has no stream.
            encoder().frameWriter().writeGoAway(context, Integer.MAX_VALUE, Http2Error.NO_ERROR.code(),
                    Unpooled.EMPTY_BUFFER, context.newPromise());
            encoder().writePing(context, false, SHUTDOWN_PING, context.newPromise());
            flush(context);
            loop.schedule(this::refuseNewStreams, server.settings().drainMillis() / 2, TimeUnit.MILLISECONDS);
        }
        loop.schedule(() -> {
            graceOver = true;
            closeIfDrained();
        }, server.settings().graceMillis(), TimeUnit.MILLISECONDS);
    }

    /** Sends the final GOAWAY, after which Netty closes the connection with its last stream. */
    private void refuseNewStreams() {
        if (!awaitingPingAck || !context().channel().isOpen()) {
            return;
        }
        awaitingPingAck = false;
        try {
            super.close(context(), context().newPromise());
        } catch (Exception e) {
            onError(context(), true, e);
        }
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (graceOver && !awaitingPingAck && unanswered == 0 && context().channel().isOpen()) {
            context().close();
        }
    }

    // ---- outbound ----

    /** Queues output in the flow controller, after the stream's earlier output. */
    void send(Http2Stream stream, Http2RemoteFlowController.FlowControlled output) {
        flow.addFlowControlled(stream, output);
        flushSoon();
    }

    private void flushSoon() {
        if (!reading && !flushDue) {
            flushDue = true;
            execute(flush);
        }
    }

    private void flushNow() {
        flushDue = false;
        flush(context());
    }

    void writeHeaders(Http2Stream stream, Http2Headers headers, boolean last) throws Http2Exception {
        pings.forget();
        stream.headersSent(false);
        if (headers == HeaderFields.RESPONSE || headers == HeaderFields.SUCCESS) {
            frames.headers(context(), stream.id(), headers, last);
        } else {
            encoder().frameWriter().writeHeaders(context(), stream.id(), headers, 0, last, context().newPromise());
        }
    }

    void writeData(Http2Stream stream, MessageCursor message, int bytes) throws Http2Exception {
        pings.forget();
        frames.data(context(), stream.id(), message, bytes,
                encoder().configuration().frameSizePolicy().maxFrameSize());
    }

    /** Closes the server's side of a stream, and resets the stream if the client is still sending. */
    void end(Http2Stream stream) {
        boolean clientGoesOn = stream.state().remoteSideOpen();
        // After GOAWAY the connection closes with its last stream, so wait until the stream's output is written.
        closeStreamLocal(stream, connection().goAwaySent()
                ? context().write(Unpooled.EMPTY_BUFFER)
                : context().newSucceededFuture());
        if (clientGoesOn) {
            reset(stream, Http2Error.NO_ERROR);
        }
    }

    /** Aborts a stream with RST_STREAM. */
    void reset(Http2Stream stream) {
        reset(stream, Http2Error.CANCEL);
    }

    private void reset(Http2Stream stream, Http2Error error) {
        resetStream(context(), stream.id(), error.code(), context().newPromise());
        flushSoon();
    }

    /** Returns consumed bytes to the client's flow-control window. */
    void taken(Http2Stream stream, int bytes) {
        try {
            if (decoder().flowController().consumeBytes(stream, bytes)) {
                flushSoon();
            }
        } catch (Http2Exception e) {
            onError(context(), false, e);
        }
    }

    // ---- inbound ----

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        reading = true;
        super.channelRead(context, message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        reading = false;
        super.channelReadComplete(context);
    }

    /** Sends a keepalive ping when the connection has been idle. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent) {
            encoder().writePing(context, false, 0, context.newPromise());
            context.flush();
        }
        super.userEventTriggered(context, event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
        if (Http2CodecUtil.getEmbeddedHttp2Exception(cause) != null) {
            super.exceptionCaught(context, cause);
        } else {
            context.close(); // the connection is broken, so GOAWAY cannot be sent
        }
    }

    private final class Frames extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(ChannelHandlerContext context, int streamId, Http2Headers headers, int dependency,
                short weight, boolean exclusive, int padding, boolean last) {
            Http2Stream stream = connection().stream(streamId);
            GrpcCall<?, ?> call = stream.getProperty(callKey);
            if (call == null) {
                begin(stream, headers, last);
            } else if (last) {
                call.halfClosed();
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean last) {
            GrpcCall<?, ?> call = connection().stream(streamId).getProperty(callKey);
            return padding + (call == null ? data.readableBytes() : call.received(data, last));
        }

        @Override
        public void onPingAckRead(ChannelHandlerContext context, long data) {
            if (data == SHUTDOWN_PING) {
                execute(GrpcConnection.this::refuseNewStreams);
            }
        }

        @Override
        public void onPingRead(ChannelHandlerContext context, long data) {
            if (!pings.admits(connection().numActiveStreams() > 0)) {
                // A GOAWAY with an error code also closes the connection.
                goAway(context, connection().remote().lastStreamCreated(), Http2Error.ENHANCE_YOUR_CALM.code(),
                        ByteBufUtil.writeAscii(context.alloc(), "too_many_pings"), context.newPromise());
            }
        }
    }

    private void begin(Http2Stream stream, Http2Headers headers, boolean last) {
        CharSequence contentType = headers.get(HttpHeaderNames.CONTENT_TYPE);
        CharSequence path = headers.path();
        if (contentType == null || !HeaderFields.isGrpc(contentType)) {
            refuse(stream, HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, Status.INVALID_ARGUMENT
                    .withDescription("invalid gRPC request content-type \"" + contentType + "\""), last);
            return;
        }
        if (!HttpMethod.POST.asciiName().contentEquals(headers.method())) {
            refuse(stream, HttpResponseStatus.METHOD_NOT_ALLOWED,
                    Status.INTERNAL.withDescription("gRPC requires HTTP method POST, got " + headers.method()), last);
            return;
        }
        ServerMethodDefinition<?, ?> method = path == null ? null : server.method(path);
        CharSequence encoding = headers.get(HeaderFields.ENCODING);
        boolean gzip = HeaderFields.GZIP.contentEquals(encoding);
        if (method == null) {
            refuse(stream, HttpResponseStatus.OK, Status.UNIMPLEMENTED.withDescription("unknown method " + path),
                    last);
        } else if (encoding != null && !gzip && !HeaderFields.IDENTITY.contentEquals(encoding)) {
            refuse(stream, HttpResponseStatus.OK, Status.UNIMPLEMENTED.withDescription(
                    "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\""), last);
        } else {
            start(stream, method, headers, gzip, last);
        }
    }

    private <Q, A> void start(Http2Stream stream, ServerMethodDefinition<Q, A> method, Http2Headers headers,
            boolean gzip, boolean last) {
        Context.CancellableContext context;
        try {
            context = context(headers.get(HeaderFields.TIMEOUT));
        } catch (IllegalArgumentException e) {
            refuse(stream, HttpResponseStatus.BAD_REQUEST,
                    Status.INTERNAL.withDescription("malformed grpc-timeout: " + e.getMessage()), last);
            return;
        }
        Metadata metadata = HeaderFields.metadata(headers);
        GrpcCall<Q, A> call = new GrpcCall<>(this, stream, method,
                server.tracers().newServerStreamTracer(method.getMethodDescriptor().getFullMethodName(), metadata),
                context, new RequestReader(server.settings().maxMessageBytes(), gzip));
        stream.setProperty(callKey, call);
        unanswered += call.answersOnce() ? 1 : 0;
        call.start(metadata);
        if (last) {
            call.halfClosed();
        }
    }

    private Context.CancellableContext context(@Nullable CharSequence timeout) {
        return timeout == null
                ? Context.ROOT.withCancellation()
                : Context.ROOT.withDeadline(
                        Deadline.after(HeaderFields.timeoutNanos(timeout), TimeUnit.NANOSECONDS), loop);
    }

    /** Rejects a request that is not a valid call of a known gRPC method. */
    private void refuse(Http2Stream stream, HttpResponseStatus http, Status status, boolean last) {
        Metadata metadata = new Metadata();
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            metadata.put(Metadata.Key.of(HeaderFields.ACCEPTED_ENCODING.toString(), Metadata.ASCII_STRING_MARSHALLER),
                    "gzip");
        }
        ChannelHandlerContext context = context();
        encoder().writeHeaders(context, stream.id(), HeaderFields.trailersOnly(http, status, metadata), 0, true,
                context.newPromise());
        if (!last) {
            reset(stream, Http2Error.NO_ERROR);
        }
    }
}
