package io.myriad.apiserver.http.watch;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/** The watches being served, so that they can be counted and closed on shutdown. */
public final class WatchRegistry {
    private final Set<WatchResponse> watches = ConcurrentHashMap.newKeySet();

    /** Creates a watch that is registered, and counted in {@code running}, until it ends. */
    public WatchResponse add(AtomicInteger running, Function<Runnable, WatchResponse> make) {
        AtomicReference<WatchResponse> self = new AtomicReference<>();
        WatchResponse response = make.apply(() -> {
            WatchResponse ended = self.get();
            if (ended != null && watches.remove(ended)) {
                running.decrementAndGet();
            }
        });
        self.set(response);
        watches.add(response);
        running.incrementAndGet();
        return response;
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
