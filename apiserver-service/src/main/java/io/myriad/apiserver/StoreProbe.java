package io.myriad.apiserver;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.KeyValueStore;

/**
 * Checks for health endpoints whether the store responds. At most one request to the store is in flight; probes share
 * its result and stop waiting for it when it exceeds the probe's timeout, so repeated probes do not pile up while the
 * store is unavailable.
 */
final class StoreProbe {
    /** Upstream's {@code --etcd-healthcheck-timeout}. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final KeyValueStore store;
    private CompletableFuture<Boolean> request = CompletableFuture.completedFuture(false);
    /** The result of the request, or false if it timed out. */
    private CompletableFuture<Boolean> answer = request;

    StoreProbe(KeyValueStore store) {
        this.store = store;
    }

    boolean answers() {
        return ask().join();
    }

    private synchronized CompletableFuture<Boolean> ask() {
        if (request.isDone()) {
            CompletableFuture<Boolean> sent = new CompletableFuture<>();
            request = sent;
            answer = sent.copy().completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            Thread.ofVirtual().name("store-probe").start(() -> sent.complete(isThere()));
        }
        return answer;
    }

    /** Sends a request of its own, and waits as long as any request to the store may take. */
    boolean isThere() {
        try {
            return store.revisions().revision() > 0;
        } catch (StatusException e) {
            return false;
        }
    }
}
