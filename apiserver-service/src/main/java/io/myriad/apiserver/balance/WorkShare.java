package io.myriad.apiserver.balance;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the user whose move to another server best evens out the servers' loads. Loads are in thousandths of a core.
 * The control plane has only a few connections, but during a rollout they cause nearly all work.
 */
final class WorkShare {
    /** A move has to reduce the difference by this much, and by half, since its client opens all its watches again. */
    private static final int MIN_GAIN = 50;
    /** A server keeps its clients while the least loaded one has this percentage of its load. */
    private static final int EVEN_PERCENT = 60;
    /** The rounds after a move, until the loads of all servers reflect it. */
    static final int PAUSE_ROUNDS = 2;
    private static final int MAX_PAUSE_ROUNDS = 64;

    private Map<String, Long> lastCpuNanos = Map.of();
    private long lastNanos;
    private boolean measured;
    private Map<String, Integer> loads = Map.of();
    private int pause;
    /** The best move of the previous round. A move must be the best twice, so that a short burst causes none. */
    private Optional<String> candidate = Optional.empty();
    /** Doubles while moves do not even out the loads, as with clients that know only one address. */
    private int nextPause = PAUSE_ROUNDS;

    /** Begins a round with each user's CPU time so far, and returns the server's load since the last one. */
    int measure(Map<String, Long> cpuNanos, long nowNanos) {
        loads = measured
                ? cpuNanos.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                        user -> (int) (Math.max(0, user.getValue() - lastCpuNanos.getOrDefault(user.getKey(), 0L))
                                * 1000 / Math.max(1, nowNanos - lastNanos))))
                : Map.of();
        measured = true;
        lastCpuNanos = cpuNanos;
        lastNanos = nowNanos;
        return total();
    }

    private int total() {
        return loads.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the user to move in this round, if any. */
    Optional<String> userToMove(List<Integer> otherLoads, Predicate<String> movable) {
        int own = total();
        int least = otherLoads.stream().mapToInt(Integer::intValue).min().orElse(own);
        int difference = own - least;
        Optional<String> previous = candidate;
        candidate = Optional.empty();
        if (pause > 0) {
            pause--;
            return Optional.empty();
        }
        if (least * 100L >= (long) own * EVEN_PERCENT) {
            nextPause = PAUSE_ROUNDS;
            return Optional.empty();
        }
        candidate = loads.entrySet().stream().filter(user -> movable.test(user.getKey()))
                .map(user -> Map.entry(user.getKey(), difference - Math.abs(difference - 2 * user.getValue())))
                .filter(gain -> gain.getValue() >= Math.max(MIN_GAIN, difference / 2))
                .max(Comparator.comparingInt(Map.Entry::getValue))
                .map(Map.Entry::getKey);
        if (candidate.isEmpty() || !candidate.equals(previous)) {
            return Optional.empty();
        }
        pause = nextPause;
        nextPause = Math.min(2 * nextPause, MAX_PAUSE_ROUNDS);
        return candidate;
    }
}
