package io.myriad.hollow.server;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.TransportException;
import io.myriad.control.serving.ServerExchange;
import io.myriad.interpreter.limit.MemoryPool;

/**
 * Sends new lines to all clients that follow a log, using a single timer. A client that is not reading is skipped; its
 * missed lines are computed when it resumes. Thread-safe.
 */
final class LogFollowers {
    private static final Logger log = LoggerFactory.getLogger(LogFollowers.class);

    /** Maximum number of concurrent followers. */
    static final int FOLLOWERS_MAX = 2_048;
    private static final long TICK_MILLIS = 500;
    private static final long RETRY_MILLIS = 1_000;

    /** A client that follows a log. */
    interface Reader {
        Channel channel();

        void read(byte[] lines);

        /** Called when the container has exited and the client has received the whole log. */
        void end();
    }

    private record PodName(String namespace, String name) {}

    private static final class Follower {
        private final String container;
        private final Reader client;
        private final LogCursor cursor;
        private volatile ContainerLog log;

        Follower(String container, Reader client, LogCursor cursor) {
            this.container = container;
            this.client = client;
            this.cursor = cursor;
            this.log = cursor.log();
        }
    }

    private final PodReader pods;
    private final InstantSource clock;
    private final ScheduledExecutorService timer;
    private final Executor threads;
    private final MemoryPool memory;
    private final ConcurrentHashMap<PodName, List<Follower>> followers = new ConcurrentHashMap<>();
    private final AtomicInteger size = new AtomicInteger();

    LogFollowers(PodReader pods, InstantSource clock, ScheduledExecutorService timer, Executor threads,
            MemoryPool memory) {
        this.pods = pods;
        this.clock = clock;
        this.timer = timer;
        this.threads = threads;
        this.memory = memory;
        timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    int size() {
        return size.get();
    }

    /** Reserves capacity for a follower until its connection closes, or rejects it with status 429. */
    void admit(ServerExchange exchange, String namespace, ContainerLog followed) {
        if (size.incrementAndGet() > FOLLOWERS_MAX) {
            size.decrementAndGet();
            throw new RequestRejectedException(429, "too many clients follow logs: " + FOLLOWERS_MAX);
        }
        MemoryPool.Account account = memory.open(namespace);
        if (!account.reserve(followed.bytes())) {
            size.decrementAndGet();
            throw new RequestRejectedException(429, "too many clients follow long logs in namespace " + namespace);
        }
        exchange.onClose(() -> {
            size.decrementAndGet();
            account.close();
        });
    }

    /** Streams the log from the cursor's position until the container exits. Call {@link #admit} first. */
    void add(String namespace, String pod, String container, Reader client, LogCursor cursor) {
        PodName name = new PodName(namespace, pod);
        Follower follower = new Follower(container, client, cursor);
        followers.compute(name, (key, all) -> {
            List<Follower> now = all == null ? new CopyOnWriteArrayList<>() : all;
            now.add(follower);
            return now;
        });
        client.channel().closeFuture().addListener(closed -> {
            followers.computeIfPresent(name, (key, all) -> {
                all.remove(follower);
                return all.isEmpty() ? null : all;
            });
        });
        podChanged(namespace, pod); // the pod may have changed before the follower was registered
    }

    /** Updates the followers of a pod that has changed. */
    void podChanged(String namespace, String name) {
        List<Follower> concerned = followers.isEmpty() ? null : followers.get(new PodName(namespace, name));
        if (concerned != null) {
            threads.execute(() -> {
                try {
                    look(pods.pod(namespace, name), concerned);
                } catch (StatusException | TransportException e) {
                    // Retry, since no further event would report that the container has exited.
                    timer.schedule(() -> podChanged(namespace, name), RETRY_MILLIS, TimeUnit.MILLISECONDS);
                } catch (RuntimeException | Error e) {
                    log.warn("Failed to update the logs of pod {}/{}", namespace, name, e);
                    concerned.forEach(follower -> follower.client.channel().close());
                }
            });
        }
    }

    private void look(@Nullable ObjectNode pod, List<Follower> ofPod) {
        for (Follower follower : ofPod) {
            ContainerLog known = follower.log;
            if (known.run().finished() == null) {
                follower.log = known.of(known.run().in(pod, follower.container, clock.instant()));
            }
        }
    }

    private void tick() {
        for (List<Follower> ofPod : followers.values()) {
            for (Follower follower : ofPod) {
                if (follower.client.channel().isWritable()) {
                    try {
                        send(follower, clock.instant());
                    } catch (RuntimeException | Error e) { // an uncaught error would stop the timer for all other followers
                        log.warn("Failed to send the log of {}", follower.container, e);
                        follower.client.channel().close();
                    }
                }
            }
        }
    }

    private static void send(Follower follower, Instant now) {
        follower.cursor.update(follower.log);
        byte[] lines = follower.cursor.read(now);
        if (lines.length > 0) {
            follower.client.read(lines);
        }
        if (follower.cursor.isAtEnd(now)) {
            follower.client.end();
        }
    }
}
