package io.myriad.store.grpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC call on an HTTP/2 stream.
 *
 * <p><b>Threads.</b> The listener runs on the connection's event loop. As with every {@link ServerCall}, any thread
 * may respond, one at a time. Output reaches the event loop in one hop; a unary response is sent in one piece, with
 * headers, message and trailers.
 */
final class GrpcCall<Q, A> extends ServerCall<Q, A> {

    /** Default number of queued bytes at which a stream stops being ready. A service method can override it. */
    static final int READY_BYTES = 32 << 10;

    private static final Logger log = LoggerFactory.getLogger(GrpcCall.class);
    private static final Status EXPIRED = Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded");
    private static final Throwable CANCELLED = new CancellationException("call cancelled");

    private final GrpcConnection connection;
    private final Http2Stream stream;
    private final ServerMethodDefinition<Q, A> method;
    private final ServerStreamTracer tracer;
    private final Context.CancellableContext context;
    private final RequestReader requests;
    private final boolean answersOnce;
    private final long startNanos = System.nanoTime();

    // Accessed by the responding thread.
    private @Nullable Http2Headers head;
    private @Nullable MessageCursor answer;
    private boolean begun;
    private boolean closed;
    /**
     * Whether a response was sent from outside the event loop. All later output is then submitted to the event loop
     * too, to keep its order.
     */
    private boolean offEventLoop;
    private int readyBytes = READY_BYTES;
    private Status outcome = Status.UNKNOWN;

    private final AtomicInteger waitingBytes = new AtomicInteger();
    private volatile boolean cancelled;

    // Accessed on the event loop.
    private Listener<Q> listener = new Listener<>() {};
    private int requested;
    /** Received bytes that have not been returned to the client's flow-control window yet. */
    private int heldBytes;
    private boolean delivering;
    private boolean halfClosed;
    private boolean halfCloseDelivered;
    private boolean sending;
    private boolean over;

    GrpcCall(GrpcConnection connection, Http2Stream stream, ServerMethodDefinition<Q, A> method,
            ServerStreamTracer tracer, Context.CancellableContext context, RequestReader requests) {
        this.connection = connection;
        this.stream = stream;
        this.method = method;
        this.tracer = tracer;
        this.context = context;
        this.requests = requests;
        this.answersOnce = method.getMethodDescriptor().getType().serverSendsOneMessage();
    }

    GrpcConnection connection() {
        return connection;
    }

    Http2Stream stream() {
        return stream;
    }

    /** Whether the server sends a single response, rather than a stream. */
    boolean answersOnce() {
        return answersOnce;
    }

    // ---- inbound, on the event loop ----

    /** Starts the call by invoking the service method's handler. */
    void start(Metadata metadata) {
        if (context.getDeadline() != null) {
            context.addListener(ended -> {
                if (ended.cancellationCause() instanceof TimeoutException) {
                    connection.execute(() -> abort(EXPIRED));
                }
            }, Runnable::run);
        }
        deliver(() -> {
            listener = method.getServerCallHandler().startCall(this, metadata);
            listener.onReady();
        });
    }

    /** Handles request data from the client; returns the bytes to add to its flow-control window. */
    int received(ByteBuf data, boolean last) {
        if (over) {
            return data.readableBytes();
        }
        heldBytes += data.readableBytes();
        tracer.inboundWireSize(data.readableBytes());
        halfClosed |= last;
        requests.add(data);
        deliver(this::deliverRequests);
        requests.retainUnread();
        return taken();
    }

    /** Handles the client's half-close: no more request messages will arrive. */
    void halfClosed() {
        halfClosed = true;
        deliver(this::deliverRequests);
    }

    private int taken() {
        // Keep the window open while a message is requested, so that it can arrive even if it is larger than the
        // window.
        int held = requested > 0 || over ? 0 : Math.min(heldBytes, requests.waitingBytes());
        int taken = heldBytes - held;
        heldBytes = held;
        return taken;
    }

    private void deliverRequests() throws StatusException {
        while (requested > 0 && !over) {
            InputStream request = requests.next();
            if (request == null) {
                break;
            }
            requested--;
            tracer.inboundMessage(0);
            listener.onMessage(method.getMethodDescriptor().parseRequest(request));
        }
        if (halfClosed && !halfCloseDelivered && !over && requested > 0 && requests.waitingBytes() > 0) {
            throw new StatusException(Status.INTERNAL.withDescription("stream ended in the middle of a message"));
        }
        if (halfClosed && !halfCloseDelivered && !over && requests.waitingBytes() == 0) {
            halfCloseDelivered = true;
            listener.onHalfClose();
        }
    }

    /** An invocation of the call's listener. */
    @FunctionalInterface
    private interface Delivery {
        void run() throws StatusException;
    }

    private void deliver(Delivery delivery) {
        if (delivering || over) {
            return; // the call has ended, or a delivery in progress will pick up the new messages
        }
        delivering = true;
        Context previous = context.attach();
        try {
            delivery.run();
        } catch (StatusException e) {
            abort(e.getStatus());
        } catch (RuntimeException e) {
            log.error("{} failed", method.getMethodDescriptor().getFullMethodName(), e);
            abort(Status.UNKNOWN.withDescription("internal error"));
        } finally {
            context.detach(previous);
            delivering = false;
        }
    }

    /** Handles the closing of the stream, after the trailers were sent or the client disconnected. */
    void streamClosed() {
        requests.release();
        cancel(Status.CANCELLED);
    }

    private void cancel(Status why) {
        if (over) {
            return;
        }
        over = true;
        cancelled = true;
        Context previous = context.attach();
        try {
            context.cancel(CANCELLED);
            listener.onCancel();
        } catch (RuntimeException e) {
            log.error("{} failed on cancellation", method.getMethodDescriptor().getFullMethodName(), e);
        } finally {
            context.detach(previous);
        }
        trace(why);
    }

    private void trace(Status status) {
        tracer.streamClosed(status);
        if (tracer instanceof CallTimer timer) {
            timer.callTook(System.nanoTime() - startNanos);
        }
    }

    /**
     * Cancels the call from the transport. Responds with the status if nothing was sent yet; otherwise resets the
     * stream.
     */
    private void abort(Status status) {
        if (over) {
            return;
        }
        cancel(status);
        if (sending) {
            connection.reset(stream);
        } else {
            connection.send(stream, new CallOutput(this, null, null,
                    HeaderFields.trailersOnly(HttpResponseStatus.OK, status, new Metadata())));
        }
    }

    // ---- ServerCall methods, called by the service on any thread ----

    @Override
    public void request(int count) {
        if (!connection.inEventLoop()) {
            connection.execute(() -> request(count));
            return;
        }
        requested = (int) Math.min(Integer.MAX_VALUE, (long) requested + count);
        if (requests.waitingBytes() > 0 && !delivering) {
            deliver(this::deliverRequests);
            requests.retainUnread();
            connection.taken(stream, taken());
        }
    }

    @Override
    public void sendHeaders(Metadata metadata) {
        if (begun || closed) {
            throw new IllegalStateException("headers were already sent");
        }
        begun = true;
        if (answersOnce) {
            head = HeaderFields.response(metadata);
        } else {
            send(new CallOutput(this, HeaderFields.response(metadata), null, null));
        }
    }

    @Override
    public void sendMessage(A message) {
        if (!begun || closed || answer != null) {
            throw new IllegalStateException("cannot send a message before headers or after the call was closed");
        }
        MessageCursor cursor;
        try {
            cursor = new MessageCursor(
                    MessageStream.messageOf(method.getMethodDescriptor().streamResponse(message)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        tracer.outboundMessage(0);
        if (answersOnce) {
            answer = cursor;
        } else {
            waitingBytes.addAndGet(cursor.remaining());
            send(new CallOutput(this, null, cursor, null));
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (closed) {
            throw new IllegalStateException("call is already closed");
        }
        closed = true;
        outcome = answersOnce && answer == null && status.isOk()
                ? Status.INTERNAL.withDescription("method completed without a response")
                : status;
        send(new CallOutput(this, head, answer, begun
                ? HeaderFields.trailers(outcome, trailers)
                : HeaderFields.trailersOnly(HttpResponseStatus.OK, outcome, trailers)));
    }

    private void send(CallOutput output) {
        if (cancelled) {
            return;
        }
        if (!offEventLoop && connection.inEventLoop()) {
            output.run();
        } else {
            offEventLoop = true;
            connection.execute(output);
        }
    }

    @Override
    public void setOnReadyThreshold(int bytes) { readyBytes = bytes; }

    @Override
    public boolean isReady() { return !closed && !cancelled && waitingBytes.get() < readyBytes; }

    @Override
    public boolean isCancelled() { return cancelled; }

    @Override
    public Attributes getAttributes() { return connection.attributes(); }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() { return method.getMethodDescriptor(); }

    // ---- outbound, on the event loop ----

    /** Queues output in the flow controller, after the stream's earlier output. */
    void enqueue(CallOutput output) {
        if (!over) {
            sending = true;
            connection.send(stream, output);
        }
    }

    /** Records that message bytes were written to the socket. */
    void sent(int bytes) {
        tracer.outboundWireSize(bytes);
        if (!answersOnce) {
            int before = waitingBytes.getAndAdd(-bytes);
            if (before >= readyBytes && before - bytes < readyBytes) {
                // Deferred, because the listener may send from onReady while the flow controller is still writing.
                connection.execute(() -> deliver(listener::onReady));
            }
        }
    }

    /** Records that the trailers were written to the socket. */
    void ended() {
        if (!over) {
            over = true;
            Context previous = context.attach();
            try {
                listener.onComplete();
            } finally {
                context.detach(previous);
            }
            context.cancel(null);
            trace(outcome);
        }
        connection.end(stream);
    }
}
