package io.myriad.apiserver.http.watch;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.storage.ObjectStorage;

/** The watches being served, so that they can be counted, and ended on shutdown or when their storage is stale. */
public final class WatchRegistry {
    /** client-go relists after a watch that ends without an event in less than this time. */
    private static final long SHORT_WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Source(ObjectStorage storage, HttpCall call, long startNanos) {}

    private final Map<WatchResponse, Source> watches = new ConcurrentHashMap<>();
    private volatile boolean draining;

    /** Creates a watch that is registered, and counted in {@code running} and for its client, until it ends. */
    public WatchResponse add(AtomicInteger running, HttpCall call, ObjectStorage storage,
            Function<Runnable, WatchResponse> make) {
        ClientAccount account = call.account();
        AtomicReference<WatchResponse> self = new AtomicReference<>();
        WatchResponse response = make.apply(() -> {
            WatchResponse ended = self.get();
            if (ended != null && watches.remove(ended) != null) {
                running.decrementAndGet();
                account.add(ClientAccount.Cost.WATCHES, -1);
            }
        });
        self.set(response);
        watches.put(response, new Source(storage, call, System.nanoTime()));
        running.incrementAndGet();
        account.add(ClientAccount.Cost.WATCHES, 1);
        return response;
    }

    /** Ends all watches, because the server is stopping. */
    public void drain() {
        draining = true;
        watches.keySet().forEach(WatchRegistry::finish);
    }

    /** Whether a watch that has just been added must end at once, since {@link #drain} may have missed it. */
    public boolean isDraining() {
        return draining;
    }

    /** Ends each of the selected watches as soon as it can resume on another server, with a final bookmark. */
    public void finish(Predicate<WatchResponse> chosen) {
        watches.keySet().stream().filter(chosen)
                .forEach(watch -> watch.stream().loop().execute(watch::finishOnceStarted));
    }

    /** Ends the watches whose throttle has changed, so that their clients resume them under the new one. */
    public void finishRethrottled() {
        watches.forEach((watch, source) -> {
            if (source.call.isThrottleOutdated()) {
                finish(watch);
            }
        });
    }

    /** Ends the watches whose storage is stale. A watch that has just begun is left for a later call. */
    public void finishStale() {
        long now = System.nanoTime();
        watches.forEach((watch, source) -> {
            if (source.storage.isStale() && now - source.startNanos > SHORT_WATCH_NANOS) {
                finish(watch);
            }
        });
    }

    private static void finish(WatchResponse watch) {
        watch.stream().loop().execute(watch::finish);
    }
}
