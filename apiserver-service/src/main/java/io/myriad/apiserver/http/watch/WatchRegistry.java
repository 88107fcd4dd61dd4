package io.myriad.apiserver.http.watch;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

import io.myriad.apiserver.http.call.ClientAccount;

/** The watches being served, so that they can be counted and closed on shutdown. */
public final class WatchRegistry {
    private final Set<WatchResponse> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean draining;

    /** Creates a watch that is registered, and counted in {@code running} and for its client, until it ends. */
    public WatchResponse add(AtomicInteger running, ClientAccount account, Function<Runnable, WatchResponse> make) {
        AtomicReference<WatchResponse> self = new AtomicReference<>();
        WatchResponse response = make.apply(() -> {
            WatchResponse ended = self.get();
            if (ended != null && watches.remove(ended)) {
                running.decrementAndGet();
                account.add(ClientAccount.Cost.WATCHES, -1);
            }
        });
        self.set(response);
        watches.add(response);
        running.incrementAndGet();
        account.add(ClientAccount.Cost.WATCHES, 1);
        return response;
    }

    /** Ends all watches, because the server is stopping. */
    public void drain() {
        draining = true;
        finish(_ -> true);
    }

    /** Whether a watch that has just been added must end at once, since {@link #drain} may have missed it. */
    public boolean isDraining() {
        return draining;
    }

    /**
     * Ends the selected watches, each with a final bookmark if it allows bookmarks, so that it can resume elsewhere.
     */
    public void finish(Predicate<WatchResponse> chosen) {
        for (WatchResponse watch : watches) {
            if (chosen.test(watch)) {
                watch.stream().loop().execute(watch::finish);
            }
        }
    }
}
