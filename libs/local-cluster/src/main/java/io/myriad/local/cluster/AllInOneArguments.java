package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.files.TextFile;

/**
 * The file that declares which services the all-in-one process runs. The process also applies changes to it at run
 * time.
 *
 * <pre>
 * generation 3
 * [store]
 * --name=store
 * [apiserver restart 3]
 * --secure-port=23456
 * </pre>
 *
 * <p>A service is restarted when the text of its section changes. The number after {@code restart} exists only to force
 * such a change.
 */
public final class AllInOneArguments {
    private AllInOneArguments() {}

    /** Writes the file atomically. */
    public static void write(ClusterState state) throws IOException {
        TextFile.replace(state.cluster().directory().arguments(), render(state));
    }

    static String render(ClusterState state) {
        return render(state.cluster(), state.cluster().components(), state.generation(), state.restarts());
    }

    /** Renders the arguments for the first instance of each of these services. */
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

    /**
     * Returns the generation that the process has applied, or 0 if none yet. Its services are running unless there is a
     * {@link #failure}.
     */
    public static int appliedGeneration(ClusterDirectory directory) {
        try {
            return Integer.parseInt(Files.readString(directory.run().resolve("arguments.applied")).strip());
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** Returns why a service of the applied generation is not running; empty if all are. */
    public static Optional<String> failure(ClusterDirectory directory) {
        try {
            return Optional.of(Files.readString(directory.run().resolve("arguments.failed")).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Deletes the arguments and the applied generation, before the process is started. */
    public static void reset(ClusterDirectory directory) throws IOException {
        Files.deleteIfExists(directory.arguments());
        forgetApplied(directory);
    }

    /** Deletes the applied generation, before the process is restarted. */
    public static void forgetApplied(ClusterDirectory directory) throws IOException {
        Files.deleteIfExists(directory.run().resolve("arguments.applied"));
    }
}
