package io.myriad.importer;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.CopiedObjects;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Notes;
import io.myriad.importer.copy.StoreValues;
import io.myriad.importer.launch.ImportSource;
import io.myriad.importer.source.BackgroundSink;
import io.myriad.importer.source.Dump;
import io.myriad.importer.source.EtcdSnapshot;
import io.myriad.importer.source.LiveCluster;
import io.myriad.importer.source.ObjectSink;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.store.state.EtcdKeyValues;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

/** Usage: {@code Importer CLUSTER_DIRECTORY SOURCE...}. After a failure, the last line of output is its cause. */
public final class Importer {
    private static final int PROGRESS_OBJECTS = 1_000;

    private Importer() {}

    public static void main(String... arguments) throws InterruptedException {
        Terminal terminal = Terminal.ofProcess(System.getenv());
        String failure = "";
        try {
            ClusterDirectory cluster = new ClusterDirectory(Path.of(arguments[0]));
            Progress progress = new Progress(terminal);
            Copy copy = read(ImportSource.ofArguments(List.of(arguments).subList(1, arguments.length)), progress);
            progress.step("Writing the copy", step -> {
                write(copy.objects(), cluster);
                copy.report().write(cluster.importReport());
                return "";
            });
        } catch (UserError e) {
            failure = String.valueOf(e.getMessage());
        } catch (IOException e) {
            failure = FileErrors.describe(e);
        }
        terminal.out().print(ControlCharacters.escape(failure));
        System.exit(failure.isEmpty() ? 0 : 1);
    }

    /**
     * Reads a cluster into memory.
     *
     * @throws UserError if the source cannot be read, or has no objects
     */
    public static Copy read(ImportSource source, Progress progress) throws IOException, InterruptedException {
        return read(source, progress, (object, place) -> {});
    }

    /** Also shows each object to an observer before it is adapted. The observer must neither modify nor keep it. */
    public static Copy read(ImportSource source, Progress progress, ObjectSink observer)
            throws IOException, InterruptedException {
        return read(List.of(source), progress, observer, List::of);
    }

    /**
     * Reads several sources into one cluster.
     *
     * @param additions returns further objects, after the observer has seen those of the sources
     */
    public static Copy read(List<ImportSource> sources, Progress progress, ObjectSink observer,
            Supplier<List<ObjectNode>> additions) throws IOException, InterruptedException {
        Notes notes = new Notes();
        ClusterCopy builder = new ClusterCopy(notes, InstantSource.system(), new SecureRandom());
        Supplier<Copy> finish = () -> {
            additions.get().forEach(object -> builder.add(object, ""));
            return builder.finish();
        };
        if (sources.isEmpty()) {
            return finish.get();
        }
        String name = sources.stream().map(source -> source.arguments().getFirst()).collect(Collectors.joining(", "));
        boolean mayPrompt = false;
        for (ImportSource source : sources) {
            mayPrompt |= source instanceof ImportSource.Live live
                    && UserKubeconfig.context(live.kubeconfigs(), live.context()).hasPlugin();
        }
        return (mayPrompt ? progress.withoutAnimation() : progress).step("Reading " + name, step -> {
            AtomicInteger count = new AtomicInteger();
            for (ImportSource source : sources) {
                read(source, notes, (object, place) -> {
                    observer.accept(object, place);
                    builder.add(object, place);
                    if (count.incrementAndGet() % PROGRESS_OBJECTS == 0) {
                        step.detail("(" + count + " objects)");
                    }
                });
            }
            Copy copy = finish.get();
            if (copy.report().taken().isEmpty()) {
                throw new UserError(name + " has no objects that can be imported" + copy.report().commonestCauses());
            }
            return copy;
        });
    }

    /**
     * Writes the initial snapshot of a cluster's store. The objects are not changed.
     *
     * @throws UserError if the disk is too full
     */
    public static void write(CopiedObjects objects, ClusterDirectory cluster) throws IOException {
        SortedMap<String, byte[]> values = StoreValues.of(objects);
        requireSpace(cluster, values.values().stream().mapToLong(value -> value.length).sum());
        EtcdKeyValues.write(cluster.initialSnapshot(), values);
    }

    private static void read(ImportSource source, Notes notes, ObjectSink target)
            throws IOException, InterruptedException {
        try (BackgroundSink sink = new BackgroundSink(target)) {
            switch (source) {
                case ImportSource.Live live -> LiveCluster.read(live, sink, notes);
                case ImportSource.Stored(Path path) -> {
                    if (EtcdSnapshot.isOne(path)) {
                        EtcdSnapshot.read(path, sink, notes);
                    } else {
                        Dump.read(path, sink, notes);
                    }
                }
            }
            sink.flush();
        } catch (CancellationException | UserError e) {
            // An interrupt closes the file, which would be reported as damaged.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw e;
        }
    }

    /** The snapshot and the store's own file exist at the same time, and both have partly filled pages. */
    private static void requireSpace(ClusterDirectory cluster, long valueBytes) {
        long needed = 3 * valueBytes + Clusters.NEEDED_BYTES;
        long available = cluster.root().toFile().getUsableSpace();
        if (available < needed) {
            throw new UserError("the copy needs " + (needed >> 20) + " MiB of disk space, but " + (available >> 20)
                    + " MiB are available; free some, or set MYRIAD_HOME to another disk");
        }
    }
}
