package io.myriad.local.lifecycle;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import io.myriad.control.kubeconfig.ProgramPath;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;

/**
 * The environment of one run of the command.
 *
 * @param terminal the output streams
 * @param environment the environment variables
 * @param java supplies the JVM command for services; evaluated only by commands that start one
 * @param clock the wall clock
 * @param random the source of randomness
 */
public record Session(Terminal terminal, Map<String, String> environment, Supplier<JavaCommand> java,
        InstantSource clock, RandomGenerator random) {

    /** Returns the session of this process. */
    public static Session ofProcess() {
        return new Session(Terminal.ofProcess(System.getenv()), System.getenv(), JavaCommand::ofThisProcess,
                InstantSource.system(), new SecureRandom());
    }

    /** Returns a session whose clusters and kubeconfig are in a directory, and which ignores the user's settings. */
    public Session isolatedIn(Path directory, Terminal output) {
        Map<String, String> isolated = new HashMap<>(environment);
        isolated.keySet().removeIf(variable -> variable.startsWith("MYRIAD_"));
        isolated.put("MYRIAD_HOME", directory.resolve("home").toString());
        isolated.put("KUBECONFIG", directory.resolve("kubeconfig").toString());
        return new Session(output, isolated, java, clock, random);
    }

    public Clusters clusters() {
        return Clusters.of(environment);
    }

    public Progress progress() {
        return new Progress(terminal);
    }

    /** Whether a program is on the {@code PATH}. */
    public boolean isOnPath(String program) {
        return findOnPath(program).isPresent();
    }

    /** Finds a program on the {@code PATH}. */
    public Optional<Path> findOnPath(String program) {
        return ProgramPath.find(program, environment.getOrDefault("PATH", ""));
    }

    /** Returns the path of the user's kubeconfig file. */
    public Path kubeconfig(Optional<Path> flag) {
        return KubeconfigFile.choose(flag, environment);
    }
}
