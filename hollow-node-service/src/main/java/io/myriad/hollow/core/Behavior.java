package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What the simulated containers of a pod do, as the pod's annotations and their commands ask for it.
 *
 * @param container the only container that does so, or empty for all
 * @param runSeconds after how many seconds they end by themselves, or -1
 * @param exitCode the exit code they end with then, or -1
 * @param startSeconds how long they do not answer their probes at first
 * @param flapSeconds how long they are ready, and then not ready, in turn; or -1
 * @param fault what goes wrong with them
 * @param probes those that tell of it, at most one of a kind
 * @param problems what is wrong with the annotations themselves
 */
record Behavior(String container, int runSeconds, int exitCode, int startSeconds, int flapSeconds, Fault fault,
        List<Probe> probes, List<String> problems) {
    /** What can go wrong with containers. */
    enum Fault {
        NONE(""),
        IMAGE_PULL("image-pull"),
        /** No annotation asks for it, but the name of a container's image. */
        IMAGE_NAME(""),
        INIT("init"),
        INIT_HANGS("init-hang"),
        STARTUP("startup"),
        READINESS("readiness"),
        LIVENESS("liveness"),
        OUT_OF_MEMORY("oom"),
        EVICTION("eviction");

        /** As annotations name it. */
        final String text;

        Fault(String text) {
            this.text = text;
        }
    }

    /** That of a pod without annotations. */
    static final Behavior ORDINARY = new Behavior("", -1, -1, 0, -1, Fault.NONE, List.of(), List.of());

    /** How long containers run that are to end, but do not say when. */
    private static final long MOMENT_MILLIS = 1_000;

    /** The same for a container that ends so, or for all if its name is empty; -1 as for the fields. */
    Behavior ending(String ended, int afterSeconds, int withExitCode) {
        return new Behavior(ended, afterSeconds, withExitCode, startSeconds, flapSeconds, fault, probes, problems);
    }

    /** What becomes of a pod with a container whose image has no possible name. */
    Behavior refusing(String refused) {
        return new Behavior(refused, -1, -1, 0, -1, Fault.IMAGE_NAME, probes, problems);
    }

    /** Whether it says how the containers end, so that their commands do not count. */
    boolean overridesCommands() {
        return runSeconds >= 0 || exitCode >= 0 || fault != Fault.NONE;
    }

    /** Whether a container of the pod behaves so; the others just run. */
    boolean concerns(Container one) {
        return container.isEmpty() || container.equals(one.name());
    }

    /** After how long the containers end by themselves, or -1. */
    long endMillis(RestartPolicy policy) {
        if (runSeconds >= 0) {
            return runSeconds * 1_000L;
        }
        return switch (fault) {
            case OUT_OF_MEMORY, EVICTION -> MOMENT_MILLIS;
            case STARTUP, LIVENESS -> -1;
            default -> policy == RestartPolicy.ALWAYS && exitCode < 0 ? -1 : MOMENT_MILLIS;
        };
    }

    /** The probe of a kind, or null if none is known. */
    @Nullable
    Probe probe(Probe.Kind kind) {
        for (Probe probe : probes) {
            if (probe.kind() == kind) {
                return probe;
            }
        }
        return null;
    }
}
