package io.myriad.store.value;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.lettuce.core.RedisFuture;

/**
 * Timeouts of the value store.
 *
 * @param connect for connecting, TLS and each request of the handshake
 * @param answer for all responses of a round trip
 * @param pause between two connection attempts; requests in between fail immediately
 */
record RedisTimeouts(Duration connect, Duration answer, Duration pause) {

    /**
     * The default timeouts. A round trip may wait for an fsync on the server, and a newly started JVM on a busy machine
     * needs seconds for its first connection.
     */
    static final RedisTimeouts STANDARD = new RedisTimeouts(Duration.ofSeconds(10), Duration.ofSeconds(10),
            Duration.ofMillis(500));

    /** Waits for the reply to a handshake command, up to the connect timeout. */
    <T> T await(RedisFuture<T> answer) throws ExecutionException, TimeoutException, InterruptedException {
        return answer.get(connect.toNanos(), TimeUnit.NANOSECONDS);
    }
}
