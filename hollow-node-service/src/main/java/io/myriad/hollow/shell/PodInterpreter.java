package io.myriad.hollow.shell;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;

/**
 * Runs the commands, exec probes and hooks of a pod in virtual time. This can be slow, so call it on the
 * {@link io.myriad.hollow.program.ProgramExecutor}.
 */
public final class PodInterpreter {
    private PodInterpreter() {}

    /**
     * Returns the outcome for all pods with the given inputs, unless it {@linkplain PodOutcome#needsPod needs the pod}.
     *
     * @param inputs the result of {@link PodInputs#of}
     * @param checkpoint see {@link Budget}
     */
    public static PodOutcome shared(String inputs, Runnable checkpoint) {
        return run(JsonMapper.shared().readTree(inputs), checkpoint);
    }

    /**
     * Returns the outcome for one pod.
     *
     * @param pod the whole Pod object
     * @param checkpoint see {@link Budget}
     */
    public static PodOutcome individual(JsonNode pod, ObjectSource objects, Runnable checkpoint) {
        return run(pod.path("spec"), checkpoint);
    }

    private static PodOutcome run(JsonNode spec, Runnable checkpoint) {
        Map<String, List<ContainerOutcome>> runs = new HashMap<>();
        PodInputs.containers(spec).filter(container -> !CommandRun.words(container).isEmpty()).forEach(container -> {
            Ending ending = ending(container, new Budget(CommandRun.WORK_MAX, checkpoint, bytes -> true));
            runs.put(container.path("name").asString(""), List.of(new ContainerOutcome(ending,
                    ending instanceof Ending.Unknown unknown ? unknown.cause() : "",
                    millis -> ending instanceof Ending.Unknown ? ending : Ending.NEVER, Map.of())));
        });
        return new PodOutcome(runs, false);
    }

    private static Ending ending(JsonNode container, Budget budget) {
        try {
            CommandRun run = CommandRun.of(CommandRun.words(container), new Literal(container), Instant.EPOCH, budget);
            if (run == null) {
                return new Ending.Unknown("the command uses something that is not simulated");
            }
            return run.duration().equals(ProgramTime.FOREVER)
                    ? Ending.NEVER
                    : new Ending.Exit(run.duration().toMillis(), run.exitCode(), "");
        } catch (LimitException e) {
            return new Ending.StartError(String.valueOf(e.getMessage()));
        }
    }

    private record Literal(JsonNode container) implements ContainerContent {
        @Override
        public String hostname() {
            return "";
        }

        @Override
        public Map<String, String> environment() {
            Map<String, String> environment = new LinkedHashMap<>(IMAGE_VARIABLES);
            container.path("env").valueStream().filter(variable -> variable.has("value")).forEach(
                    variable -> environment.put(variable.path("name").asString(""),
                            variable.path("value").asString("")));
            return environment;
        }

        @Override
        public boolean hides(String variable) {
            return variable.equals(HOSTNAME) || container.has("envFrom") || container.has("env");
        }

        @Override
        public SortedMap<String, byte[]> files() {
            return Collections.emptySortedMap();
        }

        @Override
        public List<String> mounts() {
            return ContainerContent.mounts(container);
        }
    }
}
