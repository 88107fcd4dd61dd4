package io.myriad.bench.rollout;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

import io.myriad.bench.Figure;
import io.myriad.bench.ObjectCount;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Resources;

/** Finds the time at which the number of stored Events stops growing. Components write them behind their other work. */
public final class EventGrowth {
    private static final int QUIET_SECONDS = 5;

    private final long first;
    private long most;
    private double grownSeconds;
    private boolean settled;

    /** Starts with the count at the time when all pods were ready. */
    EventGrowth(double seconds, long count) {
        this.first = count;
        this.most = count;
        this.grownSeconds = seconds;
    }

    /** Waits until a workspace gets no further Events, and returns false after the limit. */
    public static boolean await(ApiClient client, Workspace workspace, Duration limit) throws InterruptedException {
        long startNanos = System.nanoTime();
        EventGrowth growth = new EventGrowth(0, 0);
        return Waiting.until(limit, Duration.ofSeconds(1), () -> {
            count(client, workspace)
                    .ifPresent(count -> growth.add((double) (System.nanoTime() - startNanos) / 1e9, count));
            return growth.isSettled();
        });
    }

    /** Returns the number of a workspace's Events; empty if the server does not answer or does not report it. */
    static OptionalLong count(ApiClient client, Workspace workspace) {
        return ObjectCount.of(client, workspace.path(Resources.EVENTS));
    }

    /** Records a count, and returns whether it is the highest so far. */
    boolean add(double seconds, long count) {
        boolean grown = count > most;
        if (grown) {
            most = count;
            grownSeconds = seconds;
        }
        settled = seconds - grownSeconds >= QUIET_SECONDS;
        return grown;
    }

    boolean isSettled() { return settled; }

    List<Figure> figures() {
        Figure atFirst = Figure.of("Events, all pods ready", (double) first, Figure.Unit.OBJECTS);
        Figure atLast = Figure.of("Events, after waiting", (double) most, Figure.Unit.OBJECTS);
        return settled
                ? List.of(atFirst, atLast, Figure.of("last Event stored", grownSeconds, Figure.Unit.SECONDS))
                : List.of(atFirst, atLast);
    }
}
