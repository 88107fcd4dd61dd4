package io.myriad.bench.rollout;

import java.util.List;
import java.util.OptionalLong;

import tools.jackson.databind.JsonNode;

import io.myriad.bench.Figure;

/** Finds the time at which the number of stored Events stops growing. Components write them behind their other work. */
final class EventGrowth {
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

    /** Returns the size of a collection from the first page of its list; empty if the server does not report it. */
    static OptionalLong count(JsonNode list) {
        JsonNode metadata = list.path("metadata");
        return metadata.has("remainingItemCount") || metadata.path("continue").asString("").isEmpty()
                ? OptionalLong.of(list.path("items").size() + metadata.path("remainingItemCount").asLong(0))
                : OptionalLong.empty();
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
