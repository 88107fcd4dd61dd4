package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The outcomes of the commands of a pod's containers. Created on any thread, then confined to the {@link NodeLoop}
 * thread.
 */
public final class CommandOutcomes {
    /**
     * How one container exits. There is no entry for a container whose command has an unknown outcome.
     *
     * @param problem the reason why the container cannot start, or empty
     */
    record Outcome(String container, long seconds, int exitCode, String problem) {}

    private final List<Outcome> ends;
    /** Memoizes the last call of {@link #complete}, so that the pods of one controller keep sharing a spec. */
    private @Nullable PodSpec lastSpec;
    private @Nullable PodSpec lastResult;

    CommandOutcomes(List<Outcome> ends) {
        this.ends = List.copyOf(ends);
    }

    List<Outcome> all() {
        return ends;
    }

    /** Returns a spec whose containers keep running, for use until the outcomes of their commands are known. */
    static PodSpec undecided(PodSpec spec) {
        return spec.restartPolicy() == RestartPolicy.ALWAYS
                ? spec
                : spec.with(spec.behavior().withExit(spec.behavior().container(), Integer.MAX_VALUE, -1));
    }

    /** Returns the spec with the outcomes of the commands merged into its behavior. */
    @SuppressWarnings("ReferenceEquality") // equal specs are shared, and comparing them is costly
    PodSpec complete(PodSpec spec) {
        PodSpec result = lastResult;
        if (result == null || spec != lastSpec) {
            result = spec.with(spec.restartPolicy() == RestartPolicy.ALWAYS ? first(spec) : together(spec.behavior()));
            lastSpec = spec;
            lastResult = result;
        }
        return result;
    }

    /** All containers exit when the slowest one does, with the first non-zero exit code. */
    private Behavior together(Behavior behavior) {
        long seconds = 0;
        int exitCode = 0;
        for (Outcome end : ends) {
            seconds = Math.max(seconds, end.seconds());
            exitCode = exitCode == 0 ? end.exitCode() : exitCode;
        }
        return seconds == 0 && exitCode == 0
                ? behavior
                : behavior.withExit(behavior.container(),
                        seconds == 0 ? -1 : (int) Math.min(seconds, Integer.MAX_VALUE),
                        exitCode == 0 ? -1 : exitCode);
    }

    /**
     * With {@code restartPolicy: Always}, only the first container with a terminating command exits; the others keep
     * running.
     */
    private Behavior first(PodSpec spec) {
        Behavior behavior = spec.behavior();
        for (Outcome end : ends) {
            if (end.seconds() <= Integer.MAX_VALUE
                    && (behavior.container().isEmpty() || behavior.container().equals(end.container()))) {
                return behavior.withExit(spec.containers().size() == 1 ? "" : end.container(),
                        end.seconds() == 0 ? -1 : (int) end.seconds(), end.exitCode());
            }
        }
        return behavior;
    }
}
