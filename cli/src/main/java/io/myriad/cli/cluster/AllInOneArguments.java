package io.myriad.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.files.TextFile;

/**
 * The file that tells the all-in-one process which services to run: what it says is what runs, also when it changes while the process runs.
 *
 * <pre>
 * generation 3
 * [store]
 * --name=store
 * [apiserver restart 3]
 * --secure-port=23456
 * </pre>
 *
 * <p>
 * A section whose text changes is a service that is started again; a number behind {@code restart} changes it without another effect.
 */
public final class AllInOneArguments {
    private AllInOneArguments() {}

    /** Writes the file, all at once. */
    public static void write(ClusterState state) throws IOException {
        TextFile.replace(state.cluster().directory().arguments(), render(state));
    }

    static String render(ClusterState state) {
        return render(state.cluster(), state.cluster().components(), state.generation(), state.restarts());
    }

    /** The arguments for the first instance of each of these services. */
    public static String render(Cluster cluster, List<ServiceKind> services) {
        return render(cluster, services.stream().flatMap(kind -> cluster.components(kind).limit(1)), 1, Map.of());
    }

    private static String render(Cluster cluster, Stream<Component> components, int generation,
            Map<String, Integer> restarts) {
        StringBuilder text = new StringBuilder("generation " + generation + "\n");
        components.forEach(component -> {
            Integer restart = restarts.get(component.name());
            text.append('[').append(component.kind().key()).append(restart == null ? "" : " restart " + restart)
                    .append("]\n");
            cluster.flags(component).forEach(flag -> text.append(flag).append('\n'));
        });
        return text.toString();
    }

    /** The generation that the process has come to: its services run, unless there is a {@link #failure}. 0: none yet. */
    public static int appliedGeneration(ClusterDirectory directory) {
        try {
            return Integer.parseInt(Files.readString(directory.run().resolve("arguments.applied")).strip());
        } catch (IOException | NumberFormatException notYet) {
            return 0;
        }
    }

    /** Why a service of the applied generation does not run; empty if all do. */
    public static Optional<String> failure(ClusterDirectory directory) {
        try {
            return Optional.of(Files.readString(directory.run().resolve("arguments.failed")).strip());
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** Forgets the arguments and what was applied, before the process is started. */
    public static void reset(ClusterDirectory directory) throws IOException {
        Files.deleteIfExists(directory.arguments());
        forgetApplied(directory);
    }

    /** Forgets what was applied, before the process is restarted. */
    public static void forgetApplied(ClusterDirectory directory) throws IOException {
        Files.deleteIfExists(directory.run().resolve("arguments.applied"));
    }
}
