package io.myriad.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The myriad command of this checkout, with a home directory and a kubeconfig of its own. */
public final class MyriadCommand {
    /** What a call printed, and how it ended. */
    public record Result(int exitCode, String output) {}

    /** For whatever runs the command: with other values it would record its caches again. */
    static final Map<String, String> TRAINING = Map.of("MYRIAD_TRAINING_PODS", "10", "MYRIAD_ASSEMBLED", assembled());
    static final Duration LIMIT = Duration.ofMinutes(10);
    /** The first call builds the product, where that has not been done. */
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(30);
    private static boolean built;

    private final Path root = checkout();
    private final Path home;
    private final Map<String, String> variables;

    public MyriadCommand(Path home) {
        this(home, Map.of());
    }

    /** Adds variables to the environment of each call. */
    public MyriadCommand(Path home, Map<String, String> variables) {
        this.home = home;
        this.variables = variables;
    }

    /** Returns the jars that this run of Maven has assembled; empty if it stops before the phase {@code package}. */
    private static String assembled() {
        Path target = checkout().resolve("dist/target");
        return System.getProperty("java.class.path").contains(target + "/dist-")
                ? target.resolve("build").toString()
                : "";
    }

    /** The root of this checkout, or of the one that {@code -Dmyriad.checkout} names. */
    public static Path checkout() {
        Path directory = Path.of(System.getProperty("myriad.checkout", "")).toAbsolutePath();
        while (!Files.isExecutable(directory.resolve("myriad"))) {
            directory = directory.getParent();
            if (directory == null) {
                throw new IllegalStateException("the myriad command is not above the working directory");
            }
        }
        return directory;
    }

    /** Where the cluster's files and this command's output are. */
    Path home() {
        return home;
    }

    Path kubeconfig() {
        return home.resolve("kubeconfig");
    }

    /** Runs the command; fails when it does not end well. */
    public String run(String... arguments) throws IOException, InterruptedException {
        Result result = call(arguments);
        if (result.exitCode != 0) {
            throw new AssertionError("myriad " + String.join(" ", arguments) + " ended with " + result.exitCode + ":\n"
                    + result.output);
        }
        return result.output;
    }

    public Result call(String... arguments) throws IOException, InterruptedException {
        synchronized (MyriadCommand.class) {
            if (!built) {
                Result build = call(BUILD_LIMIT, "build");
                if (build.exitCode != 0) {
                    throw new AssertionError("the product cannot be built:\n" + build.output);
                }
                built = true;
            }
        }
        return call(LIMIT, arguments);
    }

    private Result call(Duration limit, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(root.resolve("myriad").toString()));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(home, "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("MYRIAD_HOME", home.resolve("myriad").toString());
        builder.environment().put("KUBECONFIG", kubeconfig().toString());
        builder.environment().putAll(TRAINING);
        builder.environment().putAll(variables);
        Process process = builder.start();
        if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            // Until it has exited, it holds the cluster's lock, and the cluster cannot be deleted.
            process.destroyForcibly().waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            throw new AssertionError("myriad " + String.join(" ", arguments) + " has not ended: "
                    + Files.readString(output, StandardCharsets.UTF_8));
        }
        return new Result(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    public JsonNode status(String cluster) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(run("status", "--name", cluster, "--output", "json"));
    }
}
