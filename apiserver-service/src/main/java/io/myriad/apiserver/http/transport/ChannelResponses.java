package io.myriad.apiserver.http.transport;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.util.function.Consumer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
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
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;
import io.myriad.apiserver.http.stream.UnreadWrites;
import io.myriad.apiserver.share.RequestContext;

/**
 * Writes the responses of one channel: an HTTP/1.1 connection or an HTTP/2 stream. The methods of
 * {@link ResponseWriter} may be called from any thread, the others on the channel's event loop.
 */
final class ChannelResponses implements ResponseWriter {
    private final ChannelHandlerContext ctx;
    private final HttpListener listener;
    private final boolean http2;
    private final Runnable answered;
    private final Runnable switching;
    private final @Nullable SocketAddress remoteAddress;
    private final UnreadWrites unread;
    private boolean keepAlive = true;
    /** Set by the thread of the handler before it starts the response. */
    private volatile @Nullable Runnable onSent;
    private @Nullable NettyStream stream;
    private @Nullable Runnable onAbandoned;

    /**
     * @param answered runs on the event loop when a response has been written
     * @param switching runs on the event loop before the connection switches protocols
     */
    ChannelResponses(ChannelHandlerContext ctx, HttpListener listener, boolean http2, Runnable answered,
            Runnable switching) {
        this.ctx = ctx;
        this.listener = listener;
        this.http2 = http2;
        this.answered = answered;
        this.switching = switching;
        this.remoteAddress = connection(ctx).remoteAddress();
        this.unread = new UnreadWrites(ctx.executor(), listener.limits().writeTimeoutMillis(), () -> {
            listener.rejections().add(RejectionCounter.Reason.NOT_TAKEN);
            drop(Http2Error.CANCEL);
        });
    }

    /** Returns the connection of a channel, which may be one of its HTTP/2 streams. */
    static Channel connection(ChannelHandlerContext ctx) {
        return ctx.channel() instanceof Http2StreamChannel child ? child.parent() : ctx.channel();
    }

    /** Prepares for the response to a new request. */
    void begin(HttpRequest request) {
        onSent = null;
        keepAlive = HttpUtil.isKeepAlive(request);
    }

    /** Whether the connection stays open for another request after this response. */
    boolean keepsAlive() {
        return keepAlive;
    }

    @Override
    public SocketAddress remoteAddress() {
        if (remoteAddress == null) {
            throw new IllegalStateException(
                    "the client's address is unknown: its connection closed before the request was read");
        }
        return remoteAddress;
    }

    @Override
    public void onAbandoned(Runnable action) {
        ctx.executor().execute(() -> {
            if (ctx.channel().isActive()) {
                onAbandoned = action;
            } else {
                action.run();
            }
        });
    }

    @Override
    public boolean serves(RequestContext request, boolean essential) {
        ClientConnection client = ClientConnection.of(connection(ctx));
        return client == null || client.serves(request, essential);
    }

    @Override
    public boolean isAbandoned() { return !ctx.channel().isActive(); }

    @Override
    public void whenSent(Runnable action) {
        onSent = action;
    }

    @Override
    public void closeConnectionGracefully() {
        if (http2) {
            listener.goAway(connection(ctx));
        } else {
            ctx.executor().execute(() -> keepAlive = false);
        }
    }

    @Override
    public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code),
                withoutBody ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer), headers,
                EmptyHttpHeaders.INSTANCE);
        if (code != 304 && code != 204) {
            headers.setInt(HttpHeaderNames.CONTENT_LENGTH, answer.length);
        }
        ctx.executor().execute(() -> {
            prepare(response);
            ended(ctx.writeAndFlush(response));
        });
    }

    @Override
    public ResponseStream stream(int code, HttpHeaders headers, long contentLength) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code),
                headers);
        if (contentLength >= 0) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, contentLength);
        } else if (!http2) {
            headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        NettyStream opened = open(NettyStream.Form.BODY, this::ended);
        ctx.executor().execute(() -> {
            prepare(response);
            stream = opened;
            ctx.write(response);
            if (!ctx.channel().isActive()) {
                disconnected();
            }
        });
        return opened;
    }

    @Override
    public ResponseStream webSocket(HttpHeaders headers, NettyStream.Form form) {
        return switchProtocols(headers, form, reader -> WebSocketReader.install(reader, false));
    }

    @Override
    public ResponseStream duplexWebSocket(HttpHeaders headers, OutputStream messages) {
        return switchProtocols(headers, NettyStream.Form.BINARY_MESSAGES, reader -> {
            WebSocketReader.install(reader, true);
            TunnelReader.install(reader, messages);
        });
    }

    @Override
    public ResponseStream tunnel(HttpHeaders headers, OutputStream server) {
        return switchProtocols(headers, NettyStream.Form.TUNNEL, reader -> TunnelReader.install(reader, server));
    }

    /** @param install installs the pipeline handlers for the new protocol */
    private ResponseStream switchProtocols(HttpHeaders headers, NettyStream.Form form,
            Consumer<ChannelHandlerContext> install) {
        if (http2) {
            throw new IllegalStateException("HTTP/2 connections cannot switch protocols");
        }
        NettyStream opened = open(form,
                form == NettyStream.Form.TUNNEL
                        ? _ -> TunnelReader.finish(ctx, listener.limits().writeTimeoutMillis())
                        : this::ended);
        ctx.executor().execute(() -> {
            keepAlive = false;
            stream = opened;
            switching.run();
            ctx.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS,
                    Unpooled.EMPTY_BUFFER, headers, EmptyHttpHeaders.INSTANCE));
            if (ctx.channel().isActive()) {
                install.accept(ctx);
                // Bytes that the codec has already buffered go to the following handlers.
                ctx.pipeline().remove(HttpServerCodec.class);
                ctx.channel().config().setAutoRead(true);
            } else {
                disconnected();
            }
        });
        return opened;
    }

    private NettyStream open(NettyStream.Form form, Consumer<ChannelFuture> ended) {
        return new NettyStream(ctx, connection(ctx), form, unread, ended, () -> {
            if (http2) {
                drop(Http2Error.INTERNAL_ERROR);
            } else {
                ctx.close();
            }
        });
    }

    /** Sets the headers common to all responses. On the event loop. */
    private void prepare(HttpMessage response) {
        response.headers().set(HttpHeaderNames.DATE, listener.date());
        if (listener.draining()) {
            keepAlive = false;
        }
        if (!http2 && !keepAlive) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
    }

    private void ended(ChannelFuture written) {
        Runnable action = onSent;
        if (action != null) {
            written.addListener(_ -> action.run());
        }
        closeIfUnread(written);
        stream = null;
        onAbandoned = null;
        answered.run();
    }

    /** Closes the channel if the client does not read a write in time. On the event loop. */
    void closeIfUnread(ChannelFuture written) {
        unread.add(written);
    }

    /** Runs an action on the event loop once the client has read its responses. */
    void whenRead(Runnable action) {
        unread.whenRead(action);
    }

    /** Closes the channel, and discards what has not been sent. On the event loop. */
    private void drop(Http2Error error) {
        if (ctx.channel() instanceof Http2StreamChannel child && child.isActive()) {
            // Reset explicitly: Netty does not once the end of the stream is queued, even if flow control still blocks
            // it.
            ctx.writeAndFlush(new DefaultHttp2ResetFrame(error));
            // Netty keeps the stream's data until the reset has been sent, which a full socket prevents.
            Http2FrameCodec codec = child.parent().pipeline().get(Http2FrameCodec.class);
            Http2Stream open = codec == null ? null : codec.connection().stream(child.stream().id());
            if (open != null) {
                open.close();
            }
        }
        ctx.channel().unsafe().close(ctx.channel().voidPromise());
    }

    /** Called when the channel becomes writable again. */
    void becameWritable() {
        if (stream != null) {
            stream.becameWritable();
        }
    }

    /** Called when the client has disconnected. */
    void disconnected() {
        unread.close();
        Runnable action = onSent;
        if (action != null) {
            action.run();
        }
        if (stream != null) {
            stream.disconnected();
        } else if (onAbandoned != null) {
            onAbandoned.run();
        }
    }
}
