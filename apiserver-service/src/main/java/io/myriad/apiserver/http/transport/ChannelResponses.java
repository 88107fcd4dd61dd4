package io.myriad.apiserver.http.transport;

import java.io.OutputStream;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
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
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.stream.NettyStream;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;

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
    private boolean keepAlive = true;
    private @Nullable Future<?> writeDeadline;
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
    }

    /** Returns the connection of a channel, which may be one of its HTTP/2 streams. */
    static Channel connection(ChannelHandlerContext ctx) {
        return ctx.channel() instanceof Http2StreamChannel child ? child.parent() : ctx.channel();
    }

    /** Prepares for the response to a new request. */
    void begin(HttpRequest request) {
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
            closeIfUnread(ctx.writeAndFlush(response));
            ended();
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
        NettyStream opened = new NettyStream(ctx, connection(ctx), NettyStream.Form.BODY, this::ended);
        ctx.executor().execute(() -> {
            prepare(response);
            stream = opened;
            ctx.write(response);
            if (!ctx.channel().isActive()) {
                opened.disconnected();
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
        NettyStream opened = new NettyStream(ctx, connection(ctx), form,
                form == NettyStream.Form.TUNNEL
                        ? () -> TunnelReader.finish(ctx, listener.limits().writeTimeoutMillis())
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
                opened.disconnected();
            }
        });
        return opened;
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

    private void ended() {
        stream = null;
        onAbandoned = null;
        answered.run();
    }

    /** Closes the channel if the client does not read the end of its response in time. On the event loop. */
    void closeIfUnread(ChannelFuture written) {
        if (written.isDone() || writeDeadline != null) {
            return;
        }
        writeDeadline = ctx.executor().schedule(() -> {
            listener.rejections().add(RejectionCounter.Reason.NOT_TAKEN);
            if (http2) {
                // Reset explicitly: Netty does not once the end of the stream is queued, even if flow control still
                // blocks it.
                ctx.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.CANCEL));
            }
            ctx.channel().unsafe().close(ctx.channel().voidPromise());
        }, listener.limits().writeTimeoutMillis(), TimeUnit.MILLISECONDS);
        written.addListener(done -> {
            if (writeDeadline != null) {
                writeDeadline.cancel(false);
                writeDeadline = null;
            }
        });
    }

    /** Called when the channel becomes writable again. */
    void becameWritable() {
        if (stream != null) {
            stream.becameWritable();
        }
    }

    /** Called when the client has disconnected. */
    void disconnected() {
        if (stream != null) {
            stream.disconnected();
        } else if (onAbandoned != null) {
            onAbandoned.run();
        }
    }
}
