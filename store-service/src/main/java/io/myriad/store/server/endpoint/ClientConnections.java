package io.myriad.store.server.endpoint;

import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.jspecify.annotations.Nullable;

import io.myriad.store.server.options.ClientLimits;

/** Counts client connections, refuses those above the limit and closes idle or slow ones. */
final class ClientConnections {
    private static final String REFUSED = "myriad_store_refused_connections_total";
    private final ClientLimits limits;
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Counter tooMany;
    private final Counter tooSlow;
    private final Counter silent;
    private final Counter malformed;

    ClientConnections(ClientLimits limits, MeterRegistry registry) {
        this.limits = limits;
        this.tooMany = registry.counter(REFUSED, "reason", "connections");
        this.tooSlow = registry.counter(REFUSED, "reason", "timeout");
        this.silent = registry.counter(REFUSED, "reason", "silence");
        this.malformed = registry.counter(REFUSED, "reason", "malformed");
        Gauge.builder("myriad_store_connections", open::size).register(registry);
    }

    ClientLimits limits() {
        return limits;
    }

    /** Registers a new connection. If there are too many, it closes the connection and returns false. */
    boolean admit(Channel channel) {
        if (open.size() >= limits.maxConnections()) {
            tooMany.increment();
            channel.close();
            return false;
        }
        open.add(channel);
        return true;
    }

    /** Closes all connections. gRPC connections first get a grace period to finish their calls. */
    Future<?> close() {
        return open.close();
    }

    /**
     * Schedules the closing of a connection; the caller cancels the returned future to keep it open. Call it on the
     * connection's event loop.
     */
    Future<?> closeAfter(Channel channel, long millis) {
        return closeAfter(channel, millis, tooSlow);
    }

    private static Future<?> closeAfter(Channel channel, long millis, Counter reason) {
        return channel.eventLoop().schedule(() -> {
            reason.increment();
            channel.unsafe().close(channel.voidPromise());
        }, millis, TimeUnit.MILLISECONDS);
    }

    /** Counts a connection that the caller closes because of malformed input or oversized headers. */
    void countMalformed() {
        malformed.increment();
    }

    /**
     * Returns a handler that sends a keepalive ping to an idle gRPC client, and closes the connection if it does not
     * respond.
     */
    ChannelHandler keepaliveHandler() {
        // An idle time of 0 disables the handler.
        return new IdleStateHandler(limits.asksSilent() ? limits.silenceMillis() : 0, 0, 0, TimeUnit.MILLISECONDS) {
            private @Nullable Future<?> end;

            @Override
            protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
                if (end == null) {
                    end = closeAfter(context.channel(), limits.silenceTimeoutMillis(), silent);
                    context.fireUserEventTriggered(event);
                }
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
                if (end != null) {
                    end.cancel(false);
                    end = null;
                }
                super.channelRead(context, message);
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) throws Exception {
                if (end != null) {
                    end.cancel(false);
                }
                super.channelInactive(context);
            }
        };
    }
}
