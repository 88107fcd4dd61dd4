package io.myriad.apiserver.http.stream;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.base64.Base64;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http2.Http2StreamChannel;
import org.jspecify.annotations.Nullable;

/**
 * A streamed body over an HTTP/1.1 connection or an HTTP/2 stream, or the messages of a WebSocket; flushes go to the
 * connection, not to the stream.
 */
public final class NettyStream implements ResponseStream {
    /** How writes and the end of the stream are framed on the wire. */
    public enum Form {
        /** HTTP body chunks. */
        BODY,
        /** One WebSocket text message per write. */
        TEXT_MESSAGES,
        /** One WebSocket binary message per write. */
        BINARY_MESSAGES,
        /** One base64-encoded WebSocket text message per write. */
        BASE64_MESSAGES,
        /** Raw bytes of an upgraded protocol between the client and a backend. */
        TUNNEL;

        private Object piece(ByteBuf data) {
            return switch (this) {
                case BODY -> new DefaultHttpContent(data);
                case TEXT_MESSAGES -> new TextWebSocketFrame(data);
                case BINARY_MESSAGES -> new BinaryWebSocketFrame(data);
                case BASE64_MESSAGES -> {
                    try {
                        yield new TextWebSocketFrame(Base64.encode(data, false));
                    } finally {
                        data.release();
                    }
                }
                case TUNNEL -> data;
            };
        }

        private Object end() {
            return switch (this) {
                case BODY -> LastHttpContent.EMPTY_LAST_CONTENT;
                case TEXT_MESSAGES, BINARY_MESSAGES, BASE64_MESSAGES ->
                    new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE.code(), "");
                case TUNNEL -> Unpooled.EMPTY_BUFFER;
            };
        }
    }

    private final ChannelHandlerContext context;
    private final Channel connection;
    private final Form form;
    private final UnreadWrites unread;
    private final Consumer<ChannelFuture> ended;
    private final Runnable aborted;
    private final AtomicInteger flushes = new AtomicInteger();
    private volatile boolean closed;
    private boolean over;
    private @Nullable Runnable onWritable;
    private @Nullable Runnable onClosed;

    /**
     * @param ended receives the last write, on the event loop
     * @param aborted drops the response, on the event loop
     */
    public NettyStream(ChannelHandlerContext context, Channel connection, Form form, UnreadWrites unread,
            Consumer<ChannelFuture> ended, Runnable aborted) {
        this.context = context;
        this.connection = connection;
        this.form = form;
        this.unread = unread;
        this.ended = ended;
        this.aborted = aborted;
    }

    @Override
    public EventLoop loop() {
        return connection.eventLoop();
    }

    @Override
    public boolean writable() {
        // A closed HTTP/2 stream remains writable.
        return context.channel().isWritable() && context.channel().isActive();
    }

    @Override
    public boolean closed() {
        return closed;
    }

    @Override
    public boolean preservesMessageBoundaries() {
        return form != Form.BODY && form != Form.TUNNEL;
    }

    @Override
    public void write(ByteBuf data) {
        context.write(form.piece(data));
    }

    @Override
    public void write(ByteBuf data, Runnable sent) {
        context.write(form.piece(data)).addListener(done -> sent.run());
    }

    @Override
    public Runnable closeIfUnread(Runnable sent) {
        return unread.track(sent);
    }

    @Override
    public BodyChunk newChunk() {
        return form == Form.BODY && context.channel() instanceof Http2StreamChannel child
                ? new FramedChunk(connection, child.stream().id())
                : new PlainChunk(this);
    }

    @Override
    public void flush() {
        // A flush from another thread costs an event loop task, so coalesce consecutive ones into at most two.
        if (connection.eventLoop().inEventLoop()) {
            connection.flush();
        } else if (flushes.getAndIncrement() == 0) {
            connection.eventLoop().execute(() -> {
                connection.flush();
                if (flushes.getAndSet(0) > 1) {
                    // Flush again, because the writes of the coalesced flushes are queued behind this task.
                    connection.eventLoop().execute(connection::flush);
                }
            });
        }
    }

    @Override
    public void end() {
        context.executor().execute(() -> {
            if (!over) {
                over = true;
                ended.accept(context.writeAndFlush(form.end()));
            }
        });
    }

    @Override
    public void abort() {
        context.executor().execute(() -> {
            if (over) {
                return;
            }
            over = true;
            closed = true;
            aborted.run();
        });
    }

    @Override
    public Object connection() {
        return connection;
    }

    @Override
    public void onWritable(Runnable action) {
        context.executor().execute(() -> onWritable = action);
    }

    @Override
    public void onClosed(Runnable action) {
        context.executor().execute(() -> {
            if (closed) {
                action.run();
            } else {
                onClosed = action;
            }
        });
    }

    /** Called on the event loop when the channel becomes writable again. */
    public void becameWritable() {
        if (onWritable != null) {
            onWritable.run();
        }
    }

    /** Called on the event loop when the client has disconnected. */
    public void disconnected() {
        if (closed) {
            return;
        }
        closed = true;
        if (!over && onClosed != null) {
            onClosed.run();
        }
    }
}
