package io.myriad.hollow.command;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerMounts.Layer;
import io.myriad.hollow.command.ContainerPrediction.Start;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.LogLine;
import io.myriad.interpreter.shell.process.Sandbox;

/**
 * Recomputes one run of a container whenever its log or its files are needed, so that nothing has to be stored for it.
 * This can be slow, so use it on the {@link io.myriad.interpreter.limit.ProgramExecutor}. Not thread-safe.
 */
public final class ContainerReplay {
    /** The name under which the function of a {@link Run} has the container's own files. */
    public static final String ROOT = ContainerMounts.ROOT;

    /**
     * A run of a container.
     *
     * @param written returns the files that sessions have written, by the name of the pod's volume or {@link #ROOT};
     *     null to leave them out
     */
    public record Run(JsonNode pod, String container, int restartCount, Instant started,
            @Nullable Function<String, Volume> written) {}

    /** The log of a run, and how the run ends. */
    public record Result(Ending ending, List<LogLine> lines) {}

    private final Run run;
    private final PodPrediction pod;
    private final int index;
    private final @Nullable Layer live;

    /** For the last two parameters, see {@link Budget}. */
    public ContainerReplay(Run run, ObjectSource objects, Runnable checkpoint, LongPredicate memory) {
        this.run = run;
        this.pod = new PodPrediction(run.pod, objects, checkpoint, memory);
        this.index = pod.containers.stream().map(ContainerView::name).toList().indexOf(run.container);
        Function<String, Volume> written = run.written;
        this.live = written == null ? null : written::apply;
    }

    /** Whether a container has a command, or else runs the unknown entrypoint of its image. */
    public static boolean hasCommand(JsonNode container) {
        return PodInputs.hasCommand(container);
    }

    ContainerView view() {
        return pod.containers.get(index);
    }

    /** Returns the run before it has started, with the volumes as the pod's other containers and runs write them. */
    private ContainerPrediction prepare() {
        int number = Math.min(run.restartCount, PodPrediction.RUNS_MAX - 1);
        List<ContainerPrediction> runs = ContainerMounts.sharesFiles(run.pod, view().spec)
                ? pod.run().get(index)
                : List.of();
        long podMillis = runs.isEmpty() ? 0 : runs.get(Math.min(number, runs.size() - 1)).start.podMillis();
        Start start = new Start(view(), index, number, podMillis, run.started);
        return new ContainerPrediction(pod, start, pod.volumesBefore(start), live);
    }

    /** Returns the log, which is empty if the ending is unknown. */
    public Result log() {
        ContainerPrediction prediction = prepare().checkAndRun(true);
        Ending ending = prediction.ending();
        return new Result(ending, ending instanceof Ending.Unknown ? List.of() : prediction.lines());
    }

    /** Returns how the run ends. */
    public Ending ending() {
        return prepare().run(false).ending();
    }

    /** See {@link ContainerOutcome.Termination}. */
    public Ending terminate(long millis) {
        return SignalReactions.of(prepare().run(false)).at(millis);
    }

    /** @param replays whether the files of the container's own command are included */
    FileSystem files(Sandbox session, boolean replays) {
        ContainerPrediction prediction = prepare();
        return (replays ? prediction.run(false) : prediction).files(session, live, true);
    }
}
