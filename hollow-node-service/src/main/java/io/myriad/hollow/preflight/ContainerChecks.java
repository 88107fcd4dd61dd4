package io.myriad.hollow.preflight;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The checks of a pod's containers and of their exec handlers, in the order of kubelet, runc and kernel. */
public final class ContainerChecks {
    /** Linux's limit on one argument or variable, including its terminator. */
    public static final int ARGUMENT_BYTES_MAX = 128 << 10;
    private static final Pattern WINDOWS_PATH = Pattern.compile("[A-Za-z]:|[.\\w]*+\\\\");
    private static final String EXEC_FAILED = "rpc error: code = Unknown desc = failed to exec in container: "
            + "failed to start exec \"" + Refusal.CONTAINER_ID + "\": OCI runtime exec failed: exec failed: "
            + Refusal.NO_PROCESS;

    private final PodLayout pod;

    /** Creates the checks for the containers in a pod's spec. */
    public ContainerChecks(JsonNode spec) {
        this.pod = new PodLayout(spec);
    }

    /** Whether the spec alone shows that a container passes {@link #check}, as it does for most. */
    public boolean passesBySpec(JsonNode container) {
        SpecOnly values = new SpecOnly(container);
        return check(container, values) == null && !values.wereNeeded;
    }

    /** Returns why a container does not start, or null if it may. */
    public @Nullable Refusal check(JsonNode container, ContainerValues values) {
        String configuration = new ConfigurationChecks(pod, container, values).problem();
        if (!configuration.isEmpty()) {
            return Refusal.ofConfiguration(configuration);
        }
        String directory = container.path("workingDir").asString("");
        if (isForWindows(directory)) {
            return null;
        }
        if (!directory.isEmpty() && !directory.startsWith("/")) {
            return new Refusal(Refusal.Stage.RUNTIME, Refusal.RUNC + "Cwd must be an absolute path");
        }
        ContainerFiles files = new ContainerFiles(pod, container, values);
        return Stream.of(variableWithNul(values), new MountChecks(files).problem(), memoryLimit(container))
                .filter(problem -> !problem.isEmpty()).findFirst().map(Refusal::ofSetup)
                .orElseGet(() -> checkCommand(files, values));
    }

    /**
     * Returns why the program of a probe or hook cannot be executed, or null if it may be.
     *
     * @param mayBeInstalled whether the container may have created the program since its start
     */
    public @Nullable Refusal checkExec(JsonNode container, String program, boolean mayBeInstalled,
            ContainerValues values) {
        return isForWindows(program)
                ? null
                : new ProgramChecks(new ContainerFiles(pod, container, values), values).check(program, EXEC_FAILED,
                        mayBeInstalled);
    }

    private boolean isForWindows(String path) {
        return pod.isForWindows() || WINDOWS_PATH.matcher(path).lookingAt();
    }

    private static String variableWithNul(ContainerValues values) {
        return values.variables().entrySet().stream().filter(variable -> variable.getValue().indexOf(0) >= 0)
                .map(variable -> "invalid environment variable " + Refusal.quote(variable.getKey())
                        + ": contains nul byte (\\x00)")
                .findFirst().orElse("");
    }

    private static String memoryLimit(JsonNode container) {
        long limit = SandboxChecks.memoryLimit(container);
        return limit > 0 && limit < SandboxChecks.MEMORY_BYTES_MIN
                ? "error setting cgroup config for procHooks process: unable to set memory limit to " + limit
                : "";
    }

    private @Nullable Refusal checkCommand(ContainerFiles files, ContainerValues values) {
        JsonNode container = files.container;
        List<String> words = Stream
                .concat(container.path("command").valueStream(), container.path("args").valueStream())
                .map(word -> word.asString("")).toList();
        boolean hasEntrypoint = container.path("command").isEmpty() && !files.isBusybox
                && Image.of(container) != Image.DISTRIBUTION;
        String program = words.isEmpty() || hasEntrypoint ? null : values.expand(words.getFirst());
        Refusal refusal = program == null || isForWindows(program)
                ? null
                : new ProgramChecks(files, values).check(program, Refusal.IN_INIT, false);
        if (refusal != null) {
            return refusal;
        }
        String name = program == null ? "entrypoint" : program;
        if (words.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
            return ProgramChecks.ofKernel(name, "invalid argument");
        }
        return Stream.concat(words.stream(), values.variables().values().stream())
                .anyMatch(text -> text.length() >= ARGUMENT_BYTES_MAX)
                        ? ProgramChecks.ofKernel(name, "argument list too long")
                        : null;
    }

    /** Knows nothing but the literal values of a container's spec, and notes whether a check has asked for more. */
    private static final class SpecOnly implements ContainerValues {
        private final Map<String, String> literals = new HashMap<>();
        private boolean wereNeeded;

        SpecOnly(JsonNode container) {
            container.path("env")
                    .forEach(one -> literals.put(one.path("name").asString(""), one.path("value").asString("")));
        }

        @Override
        public @Nullable String expand(String text) {
            wereNeeded |= text.contains("$");
            return text.contains("$") ? null : text;
        }

        @Override
        public FileInfo find(String volume, String path) {
            wereNeeded = true;
            return FileInfo.UNKNOWN;
        }

        @Override
        public Map<String, String> variables() {
            return literals;
        }
    }
}
