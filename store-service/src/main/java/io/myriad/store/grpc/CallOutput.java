package io.myriad.store.grpc;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import org.jspecify.annotations.Nullable;

/**
 * Output of a call: headers, a message and trailers, each if present. The flow controller takes as much of the message
 * as client and socket accept, so a large message is never copied into one buffer.
 */
final class CallOutput implements Http2RemoteFlowController.FlowControlled, Runnable {

    private final GrpcCall<?, ?> call;
    private @Nullable Http2Headers head;
    private final @Nullable MessageCursor message;
    private final @Nullable Http2Headers end;

    CallOutput(GrpcCall<?, ?> call, @Nullable Http2Headers head, @Nullable MessageCursor message,
            @Nullable Http2Headers end) {
        this.call = call;
        this.head = head;
        this.message = message;
        this.end = end;
    }

    /** Enqueues this output on its call. Runs on the event loop. */
    @Override
    public void run() {
        call.enqueue(this);
    }

    @Override
    public int size() {
        return message == null ? 0 : message.remaining();
    }

    @Override
    public void write(ChannelHandlerContext context, int allowedBytes) {
        GrpcConnection connection = call.connection();
        try {
            if (head != null) {
                connection.writeHeaders(call.stream(), head, false);
                head = null;
            }
            if (message != null) {
                int bytes = Math.min(allowedBytes, message.remaining());
                connection.writeData(call.stream(), message, bytes);
                call.sent(bytes);
            }
            if (end != null && size() == 0) {
                connection.writeHeaders(call.stream(), end, true);
            }
        } catch (Http2Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void writeComplete() {
        if (end != null) {
            call.ended();
        }
    }

    @Override
    public void error(@Nullable ChannelHandlerContext context, Throwable cause) {
        // The stream was closed early. The connection notifies the call.
    }

    @Override
    public boolean merge(ChannelHandlerContext context, Http2RemoteFlowController.FlowControlled next) {
        return false;
    }
}
