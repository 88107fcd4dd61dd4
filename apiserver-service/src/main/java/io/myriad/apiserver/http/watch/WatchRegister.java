package io.myriad.apiserver.http.watch;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/** The watches being served, so that they can be counted and closed on shutdown. */
public final class WatchRegister {
    private final Set<WatchResponse> watches = ConcurrentHashMap.newKeySet();

    /** Makes a watch that is in the register, and among those that are running, until it ends. */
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

    /** Ends some watches, each with a bookmark from which its client can go on elsewhere, if it takes bookmarks. */
    public void finish(Predicate<WatchResponse> chosen) {
        for (WatchResponse watch : watches) {
            if (chosen.test(watch)) {
                watch.stream().loop().execute(watch::finish);
            }
        }
    }
}
