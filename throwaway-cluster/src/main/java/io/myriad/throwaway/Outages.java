package io.myriad.throwaway;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;

/** Cuts tests off from the API server. Its port stays bound, so that no other process can take it meanwhile. */
public final class Outages {
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Queue<Long> endNanos = new ConcurrentLinkedQueue<>();

    public boolean accepts(Channel connection) {
        // Added first, so that an outage that begins now either finds the connection or is found.
        connections.add(connection);
        return endNanos.stream().allMatch(end -> System.nanoTime() - end >= 0);
    }

    /** Returns when all connections are closed. */
    public Undo begin(Duration duration) throws InterruptedException {
        Long end = System.nanoTime() + duration.toNanos();
        endNanos.add(end);
        for (Channel connection : List.copyOf(connections)) {
            // Bypass the codecs, which would wait for open streams.
            connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
            connection.closeFuture().await(CLOSE_LIMIT.toMillis());
        }
        return () -> endNanos.remove(end);
    }
}
