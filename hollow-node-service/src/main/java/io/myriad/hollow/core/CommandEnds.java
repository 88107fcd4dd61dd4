package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** How the commands of a pod's containers end. Made on any thread, then used by the thread of {@link NodeLoop}. */
public final class CommandEnds {
    /**
     * How one container ends. Containers whose commands do not tell have none.
     *
     * @param problem why it cannot start, or empty
     */
    record End(String container, long seconds, int exitCode, String problem) {}

    private final List<End> ends;
    /** The last argument and result of {@link #complete}, so that the pods of a controller keep sharing a spec. */
    private @Nullable PodSpec asked;
    private @Nullable PodSpec completed;

    CommandEnds(List<End> ends) {
        this.ends = List.copyOf(ends);
    }

    List<End> all() {
        return ends;
    }

    /** A spec whose containers keep running until it is known how their commands end. */
    static PodSpec undecided(PodSpec spec) {
        return spec.restartPolicy() == RestartPolicy.ALWAYS
                ? spec
                : spec.with(spec.behavior().ending(spec.behavior().container(), Integer.MAX_VALUE, -1));
    }

    /** A spec whose behavior includes what the commands do. */
    @SuppressWarnings("ReferenceEquality") // equal specs are shared, and comparing them is costly
    PodSpec complete(PodSpec spec) {
        PodSpec result = completed;
        if (result == null || spec != asked) {
            result = spec.with(spec.restartPolicy() == RestartPolicy.ALWAYS ? first(spec) : together(spec.behavior()));
            asked = spec;
            completed = result;
        }
        return result;
    }

    /** The containers end when the last one does, with the first exit code that is not 0. */
    private Behavior together(Behavior behavior) {
        long seconds = 0;
        int exitCode = 0;
        for (End end : ends) {
            seconds = Math.max(seconds, end.seconds());
            exitCode = exitCode == 0 ? end.exitCode() : exitCode;
        }
        return seconds == 0 && exitCode == 0
                ? behavior
                : behavior.ending(behavior.container(), seconds == 0 ? -1 : (int) Math.min(seconds, Integer.MAX_VALUE),
                        exitCode == 0 ? -1 : exitCode);
    }

    /** Of containers that are always restarted, the first that ends does so and the others keep running. */
    private Behavior first(PodSpec spec) {
        Behavior behavior = spec.behavior();
        for (End end : ends) {
            if (end.seconds() <= Integer.MAX_VALUE
                    && (behavior.container().isEmpty() || behavior.container().equals(end.container()))) {
                return behavior.ending(spec.containers().size() == 1 ? "" : end.container(),
                        end.seconds() == 0 ? -1 : (int) end.seconds(), end.exitCode());
            }
        }
        return behavior;
    }
}
