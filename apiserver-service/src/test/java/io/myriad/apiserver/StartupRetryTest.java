package io.myriad.apiserver;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.Status;
import io.myriad.api.StatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(30)
final class StartupRetryTest {
    private static final Duration LIMIT = Duration.ofNanos(1);
    private static final int SLOW = 3;

    private final AtomicInteger attempts = new AtomicInteger();

    /** A sync that outlasts the limit several times. */
    private Future<Boolean> slowSync() {
        return new CompletableFuture<>() {
            @Override
            public Boolean get(long timeout, TimeUnit unit) throws TimeoutException {
                if (attempts.incrementAndGet() < SLOW) {
                    throw new TimeoutException();
                }
                return true;
            }
        };
    }

    @Test
    void aSlowSyncOutlastsTheLimitOnceTheStoreHasAnswered() {
        new StartupRetry(LIMIT, () -> attempts.get() == 1).await(slowSync(), "roles and bindings");
        assertThat(attempts).hasValue(SLOW);
    }

    @Test
    void writesThatTimeOutAreRepeatedBeyondTheLimit() {
        StartupRetry retry = new StartupRetry(LIMIT, () -> false);
        retry.await(CompletableFuture.completedFuture(true), "roles and bindings");
        retry.create(() -> {
            if (attempts.incrementAndGet() < SLOW) {
                throw new StatusException(Status.internal("request timed out"));
            }
        }, "objects");
        assertThat(attempts).hasValue(SLOW);
    }

    @Test
    void aStoreThatNeverAnswersEndsTheStartWithAWayOut() {
        assertThatThrownBy(() -> new StartupRetry(LIMIT, () -> false).await(new CompletableFuture<>(), "roles"))
                .hasMessageContainingAll("the store was not reached", "--etcd-servers",
                        "--storage-initialization-timeout");
    }

    @Test
    void aRejectedObjectEndsTheStartWithAWayOut() {
        assertThatThrownBy(() -> new StartupRetry(LIMIT, () -> true).create(() -> {
            throw new StatusException(Status.badRequest("no name"));
        }, "objects")).hasMessageContainingAll("no name", "--bootstrap-objects");
    }
}
