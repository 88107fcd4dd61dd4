package io.myriad.store.server.endpoint;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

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

import io.myriad.store.metrics.MetricRegistry;
import io.myriad.store.server.options.ClientLimits;

/** Counts client connections, refuses those above the limit and closes idle or slow ones. */
final class ClientConnections {
    private final ClientLimits limits;
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final LongAdder tooMany;
    private final LongAdder tooSlow;
    private final LongAdder silent;
    private final LongAdder malformed;

    ClientConnections(ClientLimits limits, MetricRegistry registry) {
        this.limits = limits;
        MetricRegistry.CounterFamily refused = registry.counters("myriad_store_refused_connections_total",
                "Connections of clients that were closed, by reason.");
        this.tooMany = refused.with("reason=\"connections\"");
        this.tooSlow = refused.with("reason=\"timeout\"");
        this.silent = refused.with("reason=\"silence\"");
        this.malformed = refused.with("reason=\"malformed\"");
        registry.gauge("myriad_store_connections", "Open connections of clients.", open::size);
    }

    ClientLimits limits() {
        return limits;
    }

    /** A connection was opened; false when it was closed again, as there are too many. */
    boolean admit(Channel channel) {
        if (open.size() >= limits.maxConnections()) {
            tooMany.increment();
            channel.close();
            return false;
        }
        open.add(channel);
        return true;
    }

    /** Closes all connections; those of gRPC when their calls have ended, or their time is up. */
    Future<?> close() {
        return open.close();
    }

    /** Closes the connection when the result is not cancelled in time. On its event loop. */
    Future<?> closeAfter(Channel channel, long millis) {
        return closeAfter(channel, millis, tooSlow);
    }

    private static Future<?> closeAfter(Channel channel, long millis, LongAdder reason) {
        return channel.eventLoop().schedule(() -> {
            reason.increment();
            channel.unsafe().close(channel.voidPromise());
        }, millis, TimeUnit.MILLISECONDS);
    }

    /** The client sent what cannot be read, or a head of a request that is too large; the caller closes. */
    void countMalformed() {
        malformed.increment();
    }

    /** Has a gRPC client asked whether it is still there when it has been silent for long, and closes its connection if it stays silent. */
    ChannelHandler closeWhenSilent() {
        // 0 is never, for the handler.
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
