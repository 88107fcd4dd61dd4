package io.myriad.hollow.server;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import tools.jackson.databind.JsonNode;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;
import io.myriad.hollow.program.ProgramExecutor;
import io.myriad.hollow.program.Slot;
import io.myriad.hollow.shell.CommandRun;

/** Creates container logs. Thread-safe. */
record ContainerLogs(PodReader objects, ProgramExecutor programs) {
    /** The annotation with the text that a pod's containers log when they start. */
    private static final String ANNOTATION = "myriad.io/log";
    /** The annotation that restricts the other behavior annotations to one container. */
    private static final String CONTAINER_ANNOTATION = "myriad.io/container";

    /**
     * Returns the log of a pod's container. Blocks on the container's command if the log is its output.
     *
     * @param await waits for the output, or cancels the command if the client disconnects
     */
    ContainerLog of(Function<CompletableFuture<List<CommandRun.Line>>, List<CommandRun.Line>> await, JsonNode pod,
            String container, ContainerRun run) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        String single = annotations.path(CONTAINER_ANNOTATION).asString(container);
        String annotated = single.equals(container) ? annotations.path(ANNOTATION).asString("") : "";
        JsonNode spec = ContainerRun.spec(pod, container);
        List<CommandRun.Line> written = !annotated.isEmpty() || spec == null || CommandRun.words(spec).isEmpty()
                ? annotated.stripTrailing().lines().map(line -> new CommandRun.Line(run.started(), line)).toList()
                : await.apply(programs.submit(pod.path("metadata").path("namespace").asString(""),
                        slot -> output(pod, spec, run, slot)));
        return new ContainerLog(container, written, run);
    }

    /** Returns the command's output; empty if the command is not supported or cannot start. */
    private List<CommandRun.Line> output(JsonNode pod, JsonNode container, ContainerRun run, Slot slot) {
        Budget budget = new Budget(CommandRun.WORK_MAX, slot::checkpoint, bytes -> true);
        try {
            CommandRun command = CommandRun.of(CommandRun.words(container),
                    new ContainerView(objects, pod, container, budget), run.started(), budget);
            return command == null ? List.of() : command.lines();
        } catch (LimitException e) {
            return List.of();
        }
    }
}
