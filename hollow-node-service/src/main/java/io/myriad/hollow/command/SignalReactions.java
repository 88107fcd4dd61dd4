package io.myriad.hollow.command;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;

import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.Signals;

/**
 * A container's reactions to SIGTERM. Each way in which it blocks with a trap set is tried once, by running the command
 * again and sending the signal there.
 *
 * @param reactions by the time from which they apply
 */
record SignalReactions(NavigableMap<Long, Reaction> reactions) implements ContainerOutcome.Termination {
    /** Maximum number of additional runs. Later traps are assumed to behave like the last one tried. */
    private static final int TRIALS_MAX = 4;

    /**
     * @param sleepMillis the length of the repeated sleep whose end the shell awaits before it runs the trap, or 0
     * @param ending what happens from then on
     */
    record Reaction(long sleepMillis, Ending ending) {}

    static SignalReactions of(ContainerPrediction run) {
        NavigableMap<Long, Reaction> reactions = new TreeMap<>();
        Reaction untrapped = new Reaction(0, withoutTrap(run));
        reactions.put(0L, untrapped);
        Map<Signals.Wait, Reaction> tried = new HashMap<>();
        Reaction last = untrapped;
        List<Signals.Period> periods = run.ending() instanceof Ending.Unknown ? List.of() : run.signals().periods();
        for (Signals.Period period : periods) {
            long from = Duration.between(run.start.started(), period.from()).toMillis();
            Signals.Wait trapped = period.blocking().trap() == null ? null : period.blocking();
            if (trapped != null && !tried.containsKey(trapped) && tried.size() < TRIALS_MAX && !run.pod.isExhausted()) {
                last = trial(run, period, from);
                tried.put(trapped, last);
            }
            reactions.put(from, trapped == null ? untrapped : tried.getOrDefault(trapped, last));
        }
        return new SignalReactions(reactions);
    }

    private static Ending withoutTrap(ContainerPrediction run) {
        JsonNode spec = run.pod.pod.path("spec");
        if (run.ending() instanceof Ending.Unknown) {
            return run.ending();
        }
        if (run.signals().exitsOnTerm()) {
            return new Ending.Exit(0, 0, "");
        }
        boolean isProcessOne = !spec.path("shareProcessNamespace").asBoolean(false)
                && !spec.path("hostPID").asBoolean(false);
        return isProcessOne ? Ending.NEVER : new Ending.Exit(0, ExitStatus.TERMINATED, "");
    }

    private static Reaction trial(ContainerPrediction run, Signals.Period period, long from) {
        ContainerPrediction signalled = new ContainerPrediction(run.pod, run.start, run.pod.volumesBefore(run.start),
                null);
        signalled.signals().terminateAt(period.number());
        Ending ending = signalled.run(false).assumedEnding();
        long sleep = period.blocking().length().toMillis();
        return ending instanceof Ending.Exit exit && !ending.equals(run.assumedEnding())
                ? new Reaction(sleep,
                        new Ending.Exit(Math.max(0, exit.millis() - from - sleep), exit.code(), exit.message()))
                : new Reaction(0, Ending.NEVER);
    }

    @Override
    public Ending at(long millis) {
        long time = Math.max(0, millis);
        Map.Entry<Long, Reaction> entry = reactions.floorEntry(time);
        long sleep = entry.getValue().sleepMillis;
        return entry.getValue().ending instanceof Ending.Exit exit && sleep > 0
                ? new Ending.Exit(sleep - (time - entry.getKey()) % sleep + exit.millis(), exit.code(), exit.message())
                : entry.getValue().ending;
    }
}
