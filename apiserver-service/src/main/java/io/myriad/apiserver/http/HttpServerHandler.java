package io.myriad.apiserver.http;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Url;

/**
 * Reads the requests of one channel and writes their responses: an HTTP/1.1 connection with successive requests, or
 * an HTTP/2 stream with a single one. Runs on the channel's event loop; the methods of {@link ResponseWriter} may be
 * called from any thread.
 */
final class HttpServerHandler extends ChannelInboundHandlerAdapter implements ResponseWriter {
    private static final String OVERLOADED = "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},"
            + "\"status\":\"Failure\",\"message\":\"Too many requests, please try again later.\","
            + "\"reason\":\"TooManyRequests\",\"details\":{\"retryAfterSeconds\":1},\"code\":429}\n";

    /** Pipelined HTTP/1.1 messages kept while a request is answered; beyond them nothing is read. */
    private static final int MAX_PIPELINED = 16;

    private static final byte[] NO_BYTES = new byte[0];

    private enum State {
        /** Waiting for a request's head. */
        HEAD,
        /** Collecting its body. */
        BODY,
        /** Somebody finds out who sends a long body; what comes meanwhile waits. */
        IDENTIFYING,
        /** The handler has the call; what comes from the client meanwhile waits. */
        ANSWERING,
        /** The handler has the call, and its body is still arriving. */
        UPLOADING,
        /** The request was refused before its end: the rest of its body is dropped. */
        DISCARDING
    }

    private final HttpListener listener;
    private final boolean http2;
    private final ArrayDeque<Object> pipelined = new ArrayDeque<>(0);
    private State state = State.HEAD;
    private @Nullable HttpRequest head;
    private final RequestBodyBuffer body;
    private boolean keepAlive = true;
    private boolean stillSends;
    private @Nullable Future<?> bodyDeadline;
    private @Nullable Future<?> takeDeadline;
    private @Nullable NettyStream stream;
    private @Nullable ClientInput upload;
    private boolean answeredEarly;
    private @Nullable Runnable onAbandoned;
    private @Nullable ChannelHandlerContext context;
    private volatile @Nullable SocketAddress remoteAddress;

    HttpServerHandler(HttpListener listener, boolean http2) {
        this.listener = listener;
        this.http2 = http2;
        this.body = new RequestBodyBuffer(listener.bodies());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        remoteAddress = connection(ctx).remoteAddress();
        if (listener.draining()) {
            stopping();
        }
    }

    /**
     * The server stops, and waits for an HTTP/1.1 client that may be sending its next request: the answer tells it to
     * connect elsewhere. On the event loop.
     */
    void stopping() {
        ChannelHandlerContext ctx = context();
        Http1Timeouts timeouts = http2 ? null : ctx.pipeline().get(Http1Timeouts.class);
        if (timeouts != null && state != State.ANSWERING && state != State.UPLOADING
                && state != State.DISCARDING) {
            HttpListener.leaving(ctx.channel(), true);
            timeouts.stopping(ctx);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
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

    /** Whether what comes now is for later. */
    private boolean waits() {
        return state == State.ANSWERING || state == State.IDENTIFYING;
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
        keepAlive = HttpUtil.isKeepAlive(request);
        state = State.BODY;
        timeouts(ctx, true);
        if (request.decoderResult().isFailure()) {
            refuseHead(ctx, request.decoderResult().cause());
            return;
        }
        long announced = HttpUtil.getContentLength(request, 0L);
        boolean chunked = HttpUtil.isTransferEncodingChunked(request);
        boolean streamed = (chunked || announced > 0) && ProxyEndpoint.streamsBody(request);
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
                refuse(ctx, RejectionCounter.Reason.BODIES, HttpResponseStatus.TOO_MANY_REQUESTS, OVERLOADED);
            }
            return;
        }
        body.add(content.content());
        if (content instanceof LastHttpContent) {
            complete(ctx);
        }
    }

    /** Finds out whose memory a long body takes, before any more of it is read. */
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
                refuse(ctx, RejectionCounter.Reason.BODIES, HttpResponseStatus.TOO_MANY_REQUESTS, OVERLOADED);
            }
        }), refused -> identified(ctx, () -> refuse(ctx, RejectionCounter.Reason.CALLER,
                HttpResponseStatus.valueOf(refused.status().code()),
                new String(ResultWriter.json(StatusTree.failure(refused.status())), StandardCharsets.UTF_8))));
    }

    private void identified(ChannelHandlerContext ctx, Runnable then) {
        ctx.executor().execute(() -> {
            if (state == State.IDENTIFYING) {
                then.run();
                goOn(ctx);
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

    /** The request with this body; null when there is none, or when it was refused for its path. */
    private @Nullable HttpCall call(ChannelHandlerContext ctx, byte[] content) {
        HttpRequest request = head;
        if (request == null) {
            return null;
        }
        String target = request.uri();
        int question = target.indexOf('?');
        String path = Url.unescape(question < 0 ? target : target.substring(0, question), false);
        if (path == null || !path.startsWith("/")) {
            refuse(ctx, RejectionCounter.Reason.HEAD_MALFORMED, HttpResponseStatus.BAD_REQUEST, "400 Bad Request");
            return null;
        }
        return new HttpCall(request.method().name(), target, path,
                question < 0 ? QueryParameters.NONE : QueryParameters.parse(target.substring(question + 1)),
                request.headers(), content, peerCertificates(ctx), this);
    }

    private void refuseTooLarge(ChannelHandlerContext ctx) {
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
            // The connection ended in the middle, for a reason that was counted or is the client's own.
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

    /** Answers before the request's end, and drops the rest of it. */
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
        expectTaken(ctx, written);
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
     * Closes when the client has fallen silent: most read an answer only after they have sent their request, whose rest
     * must not meet a closed socket until then.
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
        List<X509Certificate> certificates = connection(ctx).attr(HttpListener.PEER_CERTIFICATES).get();
        return certificates == null ? List.of() : certificates;
    }

    private static Channel connection(ChannelHandlerContext ctx) {
        return ctx.channel() instanceof Http2StreamChannel child ? child.parent() : ctx.channel();
    }

    @Override
    public SocketAddress remoteAddress() {
        SocketAddress address = remoteAddress;
        if (address == null) {
            throw new IllegalStateException("not connected");
        }
        return address;
    }

    @Override
    public void onAbandoned(Runnable action) {
        ChannelHandlerContext ctx = context();
        ctx.executor().execute(() -> {
            if (ctx.channel().isActive()) {
                onAbandoned = action;
            } else {
                action.run();
            }
        });
    }

    @Override
    public void closeConnectionGracefully() {
        ChannelHandlerContext ctx = context();
        if (http2) {
            listener.goAway(connection(ctx));
        } else {
            ctx.executor().execute(() -> keepAlive = false);
        }
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            throw new IllegalStateException("not connected");
        }
        return ctx;
    }

    @Override
    public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {
        ChannelHandlerContext ctx = context();
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code),
                withoutBody ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer), headers,
                EmptyHttpHeaders.INSTANCE);
        if (code != 304 && code != 204) {
            headers.setInt(HttpHeaderNames.CONTENT_LENGTH, answer.length);
        }
        ctx.executor().execute(() -> {
            prepare(response);
            expectTaken(ctx, ctx.writeAndFlush(response));
            answered(ctx);
        });
    }

    @Override
    public ResponseStream stream(int code, HttpHeaders headers, long contentLength) {
        ChannelHandlerContext ctx = context();
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code),
                headers);
        if (contentLength >= 0) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, contentLength);
        } else if (!http2) {
            headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        NettyStream opened = new NettyStream(ctx, connection(ctx), NettyStream.Form.BODY, () -> answered(ctx));
        ctx.executor().execute(() -> {
            prepare(response);
            stream = opened;
            ctx.write(response);
            if (!ctx.channel().isActive()) {
                opened.lost();
            }
        });
        return opened;
    }

    @Override
    public ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
        return switchProtocols(headers, form, reader -> WebSocketReader.install(reader, false));
    }

    @Override
    public ResponseStream dialogue(HttpHeaders headers, OutputStream messages) {
        return switchProtocols(headers, NettyStream.Form.BINARY_MESSAGES, reader -> {
            WebSocketReader.install(reader, true);
            TunnelReader.install(reader, messages);
        });
    }

    @Override
    public ResponseStream tunnel(HttpHeaders headers, OutputStream server) {
        return switchProtocols(headers, NettyStream.Form.TUNNEL, reader -> TunnelReader.install(reader, server));
    }

    /** @param install has the connection understand the client from now on */
    private ResponseStream switchProtocols(HttpHeaders headers, NettyStream.Form form,
            Consumer<ChannelHandlerContext> install) {
        if (http2) {
            throw new IllegalStateException("HTTP/2 connections cannot switch protocols");
        }
        ChannelHandlerContext ctx = context();
        NettyStream opened = new NettyStream(ctx, connection(ctx), form,
                form == NettyStream.Form.TUNNEL
                        ? () -> TunnelReader.finish(ctx, listener.limits().takeTimeoutMillis())
                        : () -> answered(ctx));
        ctx.executor().execute(() -> {
            keepAlive = false;
            stream = opened;
            dropPipelined();
            ctx.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS,
                    Unpooled.EMPTY_BUFFER, headers, EmptyHttpHeaders.INSTANCE));
            if (ctx.channel().isActive()) {
                install.accept(ctx);
                // What it has read already goes to the handlers behind it.
                ctx.pipeline().remove(HttpServerCodec.class);
                ctx.channel().config().setAutoRead(true);
            } else {
                opened.lost();
            }
        });
        return opened;
    }

    /** What every answer carries. On the event loop. */
    private void prepare(HttpMessage response) {
        response.headers().set(HttpHeaderNames.DATE, listener.date());
        if (listener.draining()) {
            keepAlive = false;
        }
        if (!http2 && !keepAlive) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
    }

    /** The answer was written: on with the next request. On the event loop. */
    private void answered(ChannelHandlerContext ctx) {
        stream = null;
        onAbandoned = null;
        if (upload != null) {
            upload.discard();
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
        if (!keepAlive) {
            expectTaken(ctx, ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE));
            return;
        }
        state = State.HEAD;
        timeouts(ctx, false);
        if (listener.draining()) {
            stopping(); // This answer began before, and has not told the client.
        }
        goOn(ctx);
    }

    /** Reads what has waited, and then what comes. */
    private void goOn(ChannelHandlerContext ctx) {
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

    /** A client that does not take the end of its answer is not waited for. On the event loop. */
    private void expectTaken(ChannelHandlerContext ctx, ChannelFuture written) {
        if (written.isDone() || takeDeadline != null) {
            return;
        }
        takeDeadline = ctx.executor().schedule(() -> {
            listener.rejections().add(RejectionCounter.Reason.NOT_TAKEN);
            if (http2) {
                // Netty leaves it out of a stream whose end was written, though that end still waits for room at the client.
                ctx.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.CANCEL));
            }
            ctx.channel().unsafe().close(ctx.channel().voidPromise());
        }, listener.limits().takeTimeoutMillis(), TimeUnit.MILLISECONDS);
        written.addListener(done -> {
            if (takeDeadline != null) {
                takeDeadline.cancel(false);
                takeDeadline = null;
            }
        });
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (stream != null && ctx.channel().isWritable()) {
            stream.becameWritable();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        cancelBodyDeadline();
        body.drop();
        if (stream != null) {
            stream.lost();
        } else if (onAbandoned != null) {
            onAbandoned.run();
        }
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
