package io.myriad.apiserver.http.transport;

import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.StatusTree;
import io.myriad.apiserver.http.encoding.ResultWriter;
import io.myriad.apiserver.http.stream.ClientInput;
import io.myriad.apiserver.http.stream.ResponseWriter;

/**
 * Reads the requests of one channel: an HTTP/1.1 connection with successive requests, or an HTTP/2 stream with a single
 * one. {@link ChannelResponses} writes their responses. Runs on the channel's event loop.
 */
final class HttpServerHandler extends ChannelInboundHandlerAdapter {
    private static final Status OVERLOADED = new Status(429, StatusReason.TOO_MANY_REQUESTS,
            "Too many requests, please try again later.", new Status.Details("", "", "", "", List.of(), 1));
    private static final Status TOO_LARGE = Status.of(StatusReason.REQUEST_ENTITY_TOO_LARGE,
            "Request entity too large");

    /** The number of pipelined HTTP/1.1 messages queued during a request, at which reading pauses. */
    private static final int MAX_PIPELINED = 16;

    private static final byte[] NO_BYTES = new byte[0];

    private enum State {
        /** Waiting for the request headers. */
        HEAD,
        /** Reading the request body. */
        BODY,
        /** Authenticating the sender of a large body; further input is queued. */
        IDENTIFYING,
        /** The handler is running; further input is queued. */
        ANSWERING,
        /** An HTTP/1.1 client has yet to read its response; further input is queued. */
        SENDING,
        /** The handler is running while the body is streamed to it. */
        UPLOADING,
        /** The request was rejected before it was fully received; the rest of its body is discarded. */
        DISCARDING
    }

    private final HttpListener listener;
    private final boolean http2;
    private final ArrayDeque<Object> pipelined = new ArrayDeque<>(0);
    private State state = State.HEAD;
    private @Nullable HttpRequest head;
    private final RequestBodyBuffer body;
    private boolean stillSends;
    private @Nullable Future<?> bodyDeadline;
    private @Nullable ClientInput upload;
    private boolean answeredEarly;
    private boolean ignoresInput;
    private @Nullable ChannelHandlerContext context;
    private @Nullable ChannelResponses responses;

    HttpServerHandler(HttpListener listener, boolean http2) {
        this.listener = listener;
        this.http2 = http2;
        this.body = new RequestBodyBuffer(listener.bodies());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        responses = new ChannelResponses(ctx, listener, http2, () -> answered(ctx), this::dropPipelined);
        if (listener.draining()) {
            stopping();
        }
    }

    /**
     * Makes a shutdown wait for an HTTP/1.1 client that may be sending its next request; the response then asks it to
     * reconnect. On the event loop.
     */
    void stopping() {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        Http1Timeouts timeouts = http2 ? null : ctx.pipeline().get(Http1Timeouts.class);
        if (timeouts != null && state != State.ANSWERING && state != State.UPLOADING
                && state != State.DISCARDING) {
            HttpListener.leaving(ctx.channel(), true);
            timeouts.stopping(ctx);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (ignoresInput) {
            ReferenceCountUtil.release(message);
            return;
        }
        if (waits()) {
            pipelined.add(message);
            if (pipelined.size() >= MAX_PIPELINED) {
                ctx.channel().config().setAutoRead(false);
            }
            return;
        }
        try {
            read(ctx, message);
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /** Whether incoming messages must be queued. */
    private boolean waits() {
        return state == State.ANSWERING || state == State.SENDING || state == State.IDENTIFYING;
    }

    private void read(ChannelHandlerContext ctx, Object message) {
        if (message instanceof HttpRequest request && state == State.HEAD) {
            readHead(ctx, request);
        }
        if (message instanceof HttpContent content) {
            if (state == State.BODY) {
                readBody(ctx, content);
            } else if (state == State.UPLOADING && upload != null) {
                readUpload(ctx, content, upload);
            } else if (state == State.DISCARDING && !http2) {
                stillSends = true;
                if (content instanceof LastHttpContent) {
                    ctx.close();
                }
            }
        }
    }

    private void readHead(ChannelHandlerContext ctx, HttpRequest request) {
        head = request;
        responses().begin(request);
        state = State.BODY;
        timeouts(ctx, true);
        if (request.decoderResult().isFailure()) {
            refuseHead(ctx, request.decoderResult().cause());
            return;
        }
        long announced = HttpUtil.getContentLength(request, 0L);
        boolean chunked = HttpUtil.isTransferEncodingChunked(request);
        boolean streamed = (chunked || announced > 0) && RequestInfo.streamsBody(request);
        if (!streamed && http2 && chunked
                && (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD))) {
            // No handler reads the body of these methods, and some clients never end their side of the stream.
            dispatch(ctx, NO_BYTES, null);
            ignoresInput = true;
            return;
        }
        if (!streamed) {
            body.begin(announced);
            if (announced > listener.limits().maxBodyBytes()) {
                refuseTooLarge(ctx);
                return;
            }
        }
        if (HttpUtil.is100ContinueExpected(request)) {
            ctx.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE,
                    Unpooled.EMPTY_BUFFER));
        }
        if (streamed) {
            dispatch(ctx, NO_BYTES, new ClientInput(ctx.channel(), chunked ? -1 : announced));
            return;
        }
        bodyDeadline = ctx.executor().schedule(
                () -> refuse(ctx, RejectionCounter.Reason.BODY_TIMEOUT, HttpResponseStatus.REQUEST_TIMEOUT,
                        "408 Request Timeout"),
                listener.limits().bodyTimeoutMillis(), TimeUnit.MILLISECONDS);
    }

    private void timeouts(ChannelHandlerContext ctx, boolean started) {
        Http1Timeouts timeouts = http2 ? null : ctx.pipeline().get(Http1Timeouts.class);
        if (timeouts != null && started) {
            timeouts.requestStarted();
        } else if (timeouts != null) {
            timeouts.requestEnded(ctx);
        }
    }

    private void readBody(ChannelHandlerContext ctx, HttpContent content) {
        int more = content.content().readableBytes();
        if (body.length() + more > listener.limits().maxBodyBytes()) {
            refuseTooLarge(ctx);
            return;
        }
        if (content.decoderResult().isFailure()) {
            refuseHead(ctx, content.decoderResult().cause());
            return;
        }
        if (!body.makeRoom(more)) {
            if (body.isOfUnknown()) {
                pipelined.addFirst(content.retain());
                identify(ctx);
            } else {
                refuse(ctx, RejectionCounter.Reason.BODIES, OVERLOADED);
            }
            return;
        }
        body.add(content.content());
        if (content instanceof LastHttpContent) {
            complete(ctx);
        }
    }

    /** Authenticates the request before more of a large body is read, to charge its memory to the user. */
    private void identify(ChannelHandlerContext ctx) {
        HttpCall call = call(ctx, NO_BYTES);
        if (call == null) {
            return;
        }
        state = State.IDENTIFYING;
        ctx.channel().config().setAutoRead(false);
        listener.identify(call, caller -> identified(ctx, () -> {
            state = State.BODY;
            if (!body.belongsTo(caller)) {
                refuse(ctx, RejectionCounter.Reason.BODIES, OVERLOADED);
            }
        }), refused -> identified(ctx, () -> refuse(ctx, RejectionCounter.Reason.CALLER, refused.status())));
    }

    private void identified(ChannelHandlerContext ctx, Runnable then) {
        ctx.executor().execute(() -> {
            if (state == State.IDENTIFYING) {
                then.run();
                resume(ctx);
            }
        });
    }

    private void complete(ChannelHandlerContext ctx) {
        cancelBodyDeadline();
        dispatch(ctx, body.end(), null);
    }

    /** @param rest the body if it is streamed, or null */
    private void dispatch(ChannelHandlerContext ctx, byte[] content, @Nullable ClientInput rest) {
        HttpCall call = call(ctx, content);
        if (call != null) {
            state = rest == null ? State.ANSWERING : State.UPLOADING;
            head = null;
            upload = rest;
            call.upload(rest);
            listener.dispatch(call);
            if (!http2 && listener.draining()) {
                HttpListener.leaving(ctx.channel(), false);
            }
        }
    }

    private void readUpload(ChannelHandlerContext ctx, HttpContent content, ClientInput input) {
        if (content.decoderResult().isFailure()) {
            ctx.close();
            return;
        }
        input.add(content.content());
        if (content instanceof LastHttpContent) {
            input.end();
            state = State.ANSWERING;
            if (answeredEarly) {
                cancelBodyDeadline();
                answered(ctx);
            }
        }
    }

    /** Creates the call for the current request; null if there is none or it was rejected for its path. */
    private @Nullable HttpCall call(ChannelHandlerContext ctx, byte[] content) {
        HttpRequest request = head;
        if (request == null) {
            return null;
        }
        HttpCall call = call(ctx, request, content, responses());
        if (call == null) {
            refuse(ctx, RejectionCounter.Reason.HEAD_MALFORMED, HttpResponseStatus.BAD_REQUEST, "400 Bad Request");
        }
        return call;
    }

    private static @Nullable HttpCall call(ChannelHandlerContext ctx, HttpRequest request, byte[] content,
            ResponseWriter writer) {
        return RequestTargets.call(request.method().name(), request.uri(), request.headers(), content,
                peerCertificates(ctx), writer);
    }

    /** Records the current request in the audit log, although its handler does not run. */
    private void audit(ChannelHandlerContext ctx, Status status) {
        SocketAddress client = ChannelResponses.connection(ctx).remoteAddress();
        HttpCall call = head == null || client == null
                ? null
                : call(ctx, head, NO_BYTES, new DiscardedResponse(client));
        if (call != null) {
            listener.rejected(call, status);
        }
    }

    private void refuse(ChannelHandlerContext ctx, RejectionCounter.Reason reason, Status status) {
        audit(ctx, status);
        refuse(ctx, reason, HttpResponseStatus.valueOf(status.code()),
                new String(ResultWriter.json(StatusTree.failure(status)), StandardCharsets.UTF_8));
    }

    private void refuseTooLarge(ChannelHandlerContext ctx) {
        audit(ctx, TOO_LARGE);
        HttpRequest request = head;
        if (request != null && request.uri().startsWith("/api")) {
            refuse(ctx, RejectionCounter.Reason.BODY_TOO_LARGE, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    listener.limits().tooLargeBody());
        } else {
            refuse(ctx, RejectionCounter.Reason.BODY_TOO_LARGE, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    "413 Request Entity Too Large");
        }
    }

    private void refuseHead(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof PrematureChannelClosureException) {
            // The connection closed mid-request, for a reason that was already counted or is the client's own.
            cancelBodyDeadline();
            state = State.DISCARDING;
            body.drop();
            return;
        }
        if (cause instanceof TooLongHttpHeaderException || cause instanceof TooLongHttpLineException) {
            refuse(ctx, RejectionCounter.Reason.HEAD_TOO_LARGE, HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "431 Request Header Fields Too Large");
        } else {
            refuse(ctx, RejectionCounter.Reason.HEAD_MALFORMED, HttpResponseStatus.BAD_REQUEST, "400 Bad Request");
        }
    }

    /** Responds before the request is fully received, and discards the rest of it. */
    private void refuse(ChannelHandlerContext ctx, RejectionCounter.Reason reason, HttpResponseStatus status,
            String text) {
        listener.rejections().add(reason);
        cancelBodyDeadline();
        state = State.DISCARDING;
        body.drop();
        head = null;
        boolean json = text.startsWith("{");
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status,
                Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8)));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, json ? "application/json" : "text/plain; charset=utf-8")
                .setInt(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes());
        if (!http2) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        ChannelFuture written = ctx.writeAndFlush(response);
        responses().closeIfUnread(written);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(listener.limits().bodyTimeoutMillis());
        written.addListener(done -> {
            if (http2) {
                ctx.close();
            } else {
                linger(ctx, deadline);
            }
        });
    }

    /**
     * Closes the connection once the client stops sending. Most clients read the response only after sending their
     * whole request, which would fail on a closed socket.
     */
    private void linger(ChannelHandlerContext ctx, long deadline) {
        stillSends = false;
        ctx.executor().schedule(() -> {
            if (stillSends && System.nanoTime() < deadline) {
                linger(ctx, deadline);
            } else {
                ctx.close();
            }
        }, listener.limits().lingerMillis(), TimeUnit.MILLISECONDS);
    }

    private void cancelBodyDeadline() {
        if (bodyDeadline != null) {
            bodyDeadline.cancel(false);
            bodyDeadline = null;
        }
    }

    private static List<X509Certificate> peerCertificates(ChannelHandlerContext ctx) {
        List<X509Certificate> certificates = ChannelResponses.connection(ctx).attr(HttpListener.PEER_CERTIFICATES)
                .get();
        return certificates == null ? List.of() : certificates;
    }

    private ChannelResponses responses() {
        return Objects.requireNonNull(responses);
    }

    /** Continues with the next request after a response has been written. On the event loop. */
    private void answered(ChannelHandlerContext ctx) {
        if (upload != null) {
            upload.discard();
        }
        if (ignoresInput) {
            // Otherwise the half-open stream would count against the connection's limit for ever.
            responses().whenRead(() -> ctx.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.NO_ERROR)));
        }
        answeredEarly = state == State.UPLOADING;
        if (answeredEarly) {
            // Most clients read the response only after they have sent the body, so the rest is read and dropped.
            bodyDeadline = ctx.executor().schedule(() -> ctx.close(), listener.limits().bodyTimeoutMillis(),
                    TimeUnit.MILLISECONDS);
            return;
        }
        upload = null;
        if (http2) {
            return;
        }
        if (!responses().keepsAlive()) {
            responses()
                    .closeIfUnread(ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE));
            return;
        }
        state = State.SENDING;
        if (listener.draining()) {
            stopping(); // This response started before the shutdown, so it did not ask the client to reconnect.
        }
        // Otherwise a client that pipelines its requests could pile up their responses.
        responses().whenRead(() -> nextRequest(ctx));
    }

    private void nextRequest(ChannelHandlerContext ctx) {
        if (!ctx.channel().isActive()) {
            return;
        }
        state = State.HEAD;
        timeouts(ctx, false);
        if (listener.draining()) {
            stopping();
        }
        resume(ctx);
    }

    /** Processes the queued messages and resumes reading. */
    private void resume(ChannelHandlerContext ctx) {
        while (!waits() && !pipelined.isEmpty()) {
            Object message = pipelined.remove();
            try {
                read(ctx, message);
            } finally {
                ReferenceCountUtil.release(message);
            }
        }
        if (state != State.IDENTIFYING && pipelined.size() < MAX_PIPELINED) {
            ctx.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            responses().becameWritable();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        cancelBodyDeadline();
        body.drop();
        responses().disconnected();
        if (upload != null) {
            upload.discard();
        }
        dropPipelined();
        ctx.fireChannelInactive();
    }

    private void dropPipelined() {
        pipelined.forEach(ReferenceCountUtil::release);
        pipelined.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        listener.connectionFailed(cause);
        ctx.close();
    }
}
