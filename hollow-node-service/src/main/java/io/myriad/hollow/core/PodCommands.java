package io.myriad.hollow.core;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;
import io.myriad.hollow.program.ProgramExecutor;
import io.myriad.hollow.shell.CommandRun;
import io.myriad.hollow.shell.ContainerContent;
import io.myriad.hollow.shell.PodFields;
import io.myriad.hollow.shell.VariableReferences;

/**
 * The commands of a pod's containers, with all inputs that determine their outcome. Creating an instance runs nothing.
 *
 * @param key the cache key, equal for pods of one namespace whose commands have the same inputs
 * @param containers the relevant container fields as JSON, which is compact enough to keep for every pod
 * @param fields the downward API values of environment variables, by field path
 */
public record PodCommands(String key, String containers, SortedMap<String, String> fields) {
    /** The work budget of a pod. Once it is spent, the commands of the remaining containers are not run. */
    private static final long POD_WORK_MAX = 2 * CommandRun.WORK_MAX;
    /** The exit code of a container whose process cannot be started. */
    private static final int START_ERROR = 128;

    /**
     * Returns a pod's commands without downward API values, or null if no container has a command that may terminate.
     */
    static @Nullable PodCommands of(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        boolean restarts = RestartPolicy.of(spec.path("restartPolicy").asString("")) == RestartPolicy.ALWAYS;
        ArrayNode containers = JsonNodeFactory.instance.arrayNode();
        SortedMap<String, String> fields = new TreeMap<>();
        for (JsonNode container : spec.path("containers")) {
            List<String> words = restarts && !mayEnd(container) ? List.of() : CommandRun.words(container);
            if (words.isEmpty()) {
                continue;
            }
            ObjectNode kept = containers.addObject().put("name", container.path("name").asString(""))
                    .put("envFrom", container.has("envFrom"));
            words.forEach(kept.putArray("words")::add);
            ContainerContent.mounts(container).forEach(kept.putArray("mounts")::add);
            kept.putArray("env").addAll(container.path("env").values());
            for (JsonNode variable : container.path("env")) {
                // With restartPolicy Always the metadata is ignored, so that all replicas share one run of their
                // command.
                if (!restarts && fieldPath(variable).startsWith("metadata.")) {
                    fields.put(fieldPath(variable), "");
                }
            }
        }
        if (containers.isEmpty()) {
            return null;
        }
        String text = containers.toString();
        return new PodCommands(Digest.of(pod.path("metadata").path("namespace").asString("") + text), text, fields);
    }

    /**
     * Whether a container has a command to evaluate. Most run their image's entrypoint, and interactive ones wait for
     * input.
     */
    private static boolean mayEnd(JsonNode container) {
        return (container.has("command") || container.has("args")) && !container.path("stdin").asBoolean(false)
                && !container.path("tty").asBoolean(false);
    }

    private static String fieldPath(JsonNode variable) {
        return variable.path("valueFrom").path("fieldRef").path("fieldPath").asString("");
    }

    /** Returns a copy with the downward API values from the pod's metadata. */
    PodCommands withMetadata(JsonNode pod) {
        SortedMap<String, String> values = new TreeMap<>();
        ArrayNode identity = JsonNodeFactory.instance.arrayNode().add(key);
        for (String path : fields.keySet()) {
            String value = PodFields.field(pod, path);
            values.put(path, value);
            identity.add(value);
        }
        return new PodCommands(Digest.of(identity.toString()), containers, values);
    }

    /**
     * Runs the commands in simulated time. This can be slow, so call it on the {@link ProgramExecutor}.
     *
     * @param checkpoint see {@link Budget}
     */
    public CommandOutcomes run(Runnable checkpoint) {
        List<CommandOutcomes.Outcome> ends = new ArrayList<>();
        long spent = 0;
        for (JsonNode container : JsonMapper.shared().readTree(containers)) {
            if (spent >= POD_WORK_MAX) {
                break;
            }
            String name = container.path("name").asString("");
            Budget budget = new Budget(CommandRun.WORK_MAX, checkpoint, bytes -> true);
            try {
                CommandRun run = CommandRun.of(texts(container.path("words")), new Variables(container, fields, budget),
                        Instant.EPOCH, budget);
                if (run != null) {
                    ends.add(new CommandOutcomes.Outcome(name, run.duration().toSeconds(), run.exitCode(), ""));
                }
            } catch (LimitException e) {
                ends.add(new CommandOutcomes.Outcome(name, 0, START_ERROR, String.valueOf(e.getMessage())));
                spent += CommandRun.WORK_MAX;
            }
            spent += budget.spent();
        }
        return new CommandOutcomes(ends);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }

    /** The environment variables that can be resolved from the pod alone, without API requests. */
    private static final class Variables implements ContainerContent {
        private final boolean envFrom;
        private final List<String> mounts;
        private final Map<String, String> environment = new LinkedHashMap<>(IMAGE_VARIABLES);
        /** Variables whose values are not in the pod, or would give each pod a different outcome. */
        private final Set<String> elsewhere = new HashSet<>(Set.of(HOSTNAME));

        Variables(JsonNode container, Map<String, String> fields, Budget budget) {
            this.envFrom = container.path("envFrom").asBoolean(false);
            this.mounts = texts(container.path("mounts"));
            VariableReferences references = new VariableReferences(budget);
            for (JsonNode variable : container.path("env")) {
                String name = variable.path("name").asString("");
                String value = variable.has("valueFrom")
                        ? fields.get(fieldPath(variable))
                        : references.expand(variable.path("value").asString(""), environment);
                if (value == null) {
                    elsewhere.add(name);
                } else {
                    environment.put(name, value);
                }
            }
        }

        @Override
        public String hostname() {
            return "";
        }

        @Override
        public Map<String, String> environment() {
            return environment;
        }

        @Override
        public boolean hides(String variable) {
            return envFrom || elsewhere.contains(variable);
        }

        @Override
        public SortedMap<String, byte[]> files() {
            return Collections.emptySortedMap();
        }

        @Override
        public List<String> mounts() {
            return mounts;
        }
    }
}
