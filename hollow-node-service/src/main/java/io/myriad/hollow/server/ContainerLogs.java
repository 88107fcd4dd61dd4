package io.myriad.hollow.server;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.ContainerReplay.Result;
import io.myriad.hollow.command.Ending;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.limit.ProgramExecutor;
import io.myriad.interpreter.limit.Slot;
import io.myriad.interpreter.shell.process.LogLine;

/** Creates container logs. Thread-safe. */
record ContainerLogs(PodReader objects, ProgramExecutor programs, LiveContainers containers) {
    /** The exit code of a container whose process could not be created. */
    private static final int START_ERROR = 128;
    private static final Result UNKNOWN = new Result(ContainerOutcome.ENTRYPOINT.ending(), List.of());

    /** Waits for a command's output, or cancels the command if the client disconnects. */
    interface Await extends Function<CompletableFuture<Result>, Result> {}

    /** Returns the log of a pod's container. Blocks on the container's command if the log is its output. */
    ContainerLog of(Await await, JsonNode pod, String container, ContainerRun run) {
        boolean annotated = !ContainerAnnotations.log(pod, container).isEmpty();
        return of(annotated ? UNKNOWN : replay(await, pod, container, run), pod, container, run);
    }

    /** Returns the log of a container whose command has been replayed. */
    ContainerLog of(Result command, JsonNode pod, String container, ContainerRun run) {
        String annotated = ContainerAnnotations.log(pod, container);
        if (!annotated.isEmpty()) {
            return new ContainerLog(container,
                    annotated.stripTrailing().lines().map(line -> new LogLine(run.started(), line)).toList(), run);
        }
        if (run.exitCode() == START_ERROR && !(command.ending() instanceof Ending.Exit)
                && run.started().equals(run.finished())) {
            return ContainerLog.empty(container, run);
        }
        if (command.ending() instanceof Ending.AwaitsStdin) {
            return ContainerLog.ofSession(container, containers.open(pod, container, run).log.after(command.lines()),
                    run);
        }
        return new ContainerLog(container, command.lines(), run);
    }

    /** Returns the output and the ending of a container's command. */
    Result replay(Await await, JsonNode pod, String container, ContainerRun run) {
        JsonNode spec = ContainerRun.spec(pod, container);
        if (spec == null || !ContainerReplay.hasCommand(spec)) {
            return UNKNOWN;
        }
        LiveContainer live = containers.find(pod, container, run);
        return await.apply(programs.submit(pod.path("metadata").path("namespace").asString(""),
                slot -> replay(live == null ? run.replay(pod, container) : live.replay(pod), slot)));
    }

    private Result replay(ContainerReplay.Run run, Slot slot) {
        try {
            return new ContainerReplay(run, objects, slot::checkpoint, bytes -> true).log();
        } catch (LimitException e) {
            return UNKNOWN;
        }
    }
}
