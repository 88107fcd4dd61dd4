package io.myriad.store.raft;

import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection between two members. A frame has a four-byte length, then kind, request ID (4 bytes), message type and
 * message. The connecting side sends requests, the other side responds; requests are handled in order.
 */
final class PeerConnection extends SimpleChannelInboundHandler<ByteBuf> {

    /** Maximum frame size: enough for an AppendEntries request with a full entry, or for a snapshot chunk. */
    static final int MAX_FRAME_BYTES = 16 << 20;

    static final int FRAME_HEADER_BYTES = 1 + 4 + 1;
    /**
     * Read timeout while a response is outstanding. As in etcd, the connection is then closed: TCP retransmits with
     * exponential backoff, so an old connection can stay silent for minutes after a partition has healed.
     */
    private static final long READ_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Interval between checks for timed-out requests. */
    private static final long EXPIRY_MILLIS = 100;
    private static final byte REQUEST = 0;
    private static final byte RESPONSE = 1;
    private static final Logger log = LoggerFactory.getLogger(PeerConnection.class);

    private final PeerTransport transport;
    private final Channel channel;
    private final String member;
    private final Map<Integer, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicInteger nextRequest = new AtomicInteger();
    /** Time of the last read, or of connecting. Accessed on the event loop. */
    private long lastReadNanos = System.nanoTime();
    /** The only request type that the other side may send; 0 allows all. Accessed on the event loop. */
    private byte onlyKind;
    private boolean received;
    private @Nullable ScheduledFuture<?> expiry;

    private record Pending(InvokeCallback callback, long timeoutMillis, long deadlineNanos) {}

    /** @param member the hexadecimal ID of the other side; empty for an accepted connection, which only responds */
    PeerConnection(PeerTransport transport, Channel channel, String member) {
        this.transport = transport;
        this.channel = channel;
        this.member = member;
    }

    /** Restricts the other side to one request type. Called on the event loop. */
    void restrictTo(byte kind) {
        onlyKind = kind;
    }

    boolean mayAsk(Object request) {
        return onlyKind == 0 || request instanceof PeerMessages.Call call && call.kind() == onlyKind;
    }

    /** Whether the other side has sent a frame. Called on the event loop. */
    boolean hasReceived() {
        return received;
    }

    boolean isActive() { return channel.isActive(); }

    boolean isWritable() { return channel.isActive() && channel.isWritable(); }

    String remoteAddress() {
        return String.valueOf(channel.remoteAddress());
    }

    /** Sends a JRaft request. The callback is called once, on its executor. */
    void request(Object message, InvokeCallback callback, long timeoutMillis) {
        int number = nextRequest.getAndIncrement();
        pending.put(number, new Pending(callback, timeoutMillis,
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis)));
        // A write that fails closes the channel, and that fails all requests.
        channel.writeAndFlush(frame(REQUEST, number, message), channel.voidPromise());
        if (!channel.isActive()) {
            fail(number, new ClosedChannelException());
        }
    }

    /** Sends one of the store's own messages without a response, after everything sent before. */
    void tell(byte kind, byte[] body) {
        channel.writeAndFlush(frame(REQUEST, nextRequest.getAndIncrement(), new PeerMessages.Call(kind, body)),
                channel.voidPromise());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        expiry = context.executor().scheduleWithFixedDelay(this::expire, EXPIRY_MILLIS, EXPIRY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (expiry != null) {
            expiry.cancel(false);
        }
    }

    /**
     * Fails the requests that have timed out. This runs periodically, because a timer per request would cost the event
     * loop as much as the request itself.
     */
    private void expire() {
        long now = System.nanoTime();
        pending.forEach((number, request) -> {
            if (now - request.deadlineNanos >= 0) {
                fail(number, new InvokeTimeoutException(
                        "no response from " + remoteAddress() + " within " + request.timeoutMillis + " ms"));
                closeOnReadTimeout();
            }
        });
    }

    /**
     * Sends one of the store's own requests. The callback runs on an event loop and receives null if there was no
     * response.
     */
    void ask(byte kind, byte[] body, Consumer<byte @Nullable []> answer, long timeoutMillis) {
        long start = System.nanoTime();
        request(new PeerMessages.Call(kind, body), new InvokeCallback() {
            @Override
            public void complete(@Nullable Object result, @Nullable Throwable error) {
                if (kind == PeerTransport.REMOVED && result != null) {
                    transport.observer().roundTrip(member, System.nanoTime() - start);
                }
                answer.accept(result instanceof PeerMessages.Response given ? given.body() : null);
            }

            @Override
            public @Nullable Executor executor() {
                return null;
            }
        }, timeoutMillis);
    }

    private void closeOnReadTimeout() {
        if (channel.isOpen() && System.nanoTime() - lastReadNanos > READ_TIMEOUT_NANOS) {
            log.warn("No response from peer {}, reconnecting", remoteAddress());
            channel.close();
        }
    }

    private void fail(int number, Throwable cause) {
        Pending request = pending.remove(number);
        if (request != null) {
            transport.observer().sendFailed(member);
            complete(request.callback, null, cause);
        }
    }

    void respond(int number, Object message) {
        channel.writeAndFlush(frame(RESPONSE, number, message), channel.voidPromise());
    }

    private ByteBuf frame(byte kind, int number, Object message) {
        PeerMessages.hitFailpoint(message);
        byte[] body = PeerMessages.encode(message);
        ByteBuf frame = channel.alloc().buffer(Integer.BYTES + FRAME_HEADER_BYTES + body.length);
        frame.writeInt(FRAME_HEADER_BYTES + body.length).writeByte(kind).writeInt(number)
                .writeByte(PeerMessages.numberOf(message)).writeBytes(body);
        transport.sent(frame.readableBytes());
        return frame;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws Exception {
        lastReadNanos = System.nanoTime();
        received = true;
        transport.received(frame.readableBytes() + Integer.BYTES);
        byte kind = frame.readByte();
        int number = frame.readInt();
        byte message = frame.readByte();
        byte[] body = new byte[frame.readableBytes()];
        frame.readBytes(body);
        Object decoded = PeerMessages.decode(message, body);
        if (kind == REQUEST) {
            transport.handle(this, number, decoded);
            return;
        }
        Pending request = pending.remove(number);
        if (request != null) {
            complete(request.callback, decoded, null);
        }
    }

    static void complete(InvokeCallback callback, @Nullable Object result, @Nullable Throwable error) {
        Executor executor = callback.executor();
        if (executor == null) {
            callback.complete(result, error);
            return;
        }
        try {
            executor.execute(() -> callback.complete(result, error));
        } catch (RejectedExecutionException e) {
            callback.complete(null, e);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        pending.keySet().forEach(number -> fail(number, new ClosedChannelException()));
        super.channelInactive(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.warn("Connection to peer {} failed: {}", remoteAddress(), reasonOf(cause));
        context.close();
    }

    /**
     * The root cause of a failure. A rejected certificate has a useful message, but TLS wraps it in exceptions without
     * one.
     */
    static String reasonOf(Throwable failure) {
        Throwable first = failure;
        while (first.getCause() != null) {
            first = first.getCause();
        }
        return first.getMessage() == null ? first.toString() : first.getMessage();
    }

    void close() {
        channel.close();
    }
}
