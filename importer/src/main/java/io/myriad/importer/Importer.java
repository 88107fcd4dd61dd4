package io.myriad.importer;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.myriad.cli.cluster.ClusterDirectory;
import io.myriad.cli.cluster.Clusters;
import io.myriad.cli.error.UserError;
import io.myriad.cli.imports.ImportSource;
import io.myriad.cli.terminal.Progress;
import io.myriad.cli.terminal.Terminal;
import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.Notes;
import io.myriad.importer.source.Dump;
import io.myriad.importer.source.EtcdSnapshot;
import io.myriad.importer.source.LiveCluster;
import io.myriad.importer.source.ObjectSink;
import io.myriad.store.state.EtcdKeyValues;

/** Usage: {@code Importer CLUSTER_DIRECTORY SOURCE...}. After a failure, the last line of output is its cause. */
public final class Importer {
    private static final int PROGRESS_OBJECTS = 1_000;

    private Importer() {}

    public static void main(String... arguments) throws InterruptedException {
        Terminal terminal = Terminal.ofProcess(System.getenv());
        String failure = "";
        try {
            run(ImportSource.ofArguments(List.of(arguments).subList(1, arguments.length)),
                    new ClusterDirectory(Path.of(arguments[0])), new Progress(terminal));
        } catch (UserError e) {
            failure = String.valueOf(e.getMessage());
        } catch (IOException e) {
            failure = FileErrors.describe(e);
        }
        terminal.out().print(ControlCharacters.escape(failure));
        System.exit(failure.isEmpty() ? 0 : 1);
    }

    private static void run(ImportSource source, ClusterDirectory cluster, Progress progress)
            throws IOException, InterruptedException {
        String name = source.arguments().getFirst();
        Notes notes = new Notes();
        ClusterCopy copy = new ClusterCopy(notes, InstantSource.system(), new SecureRandom());
        progress.step("Reading " + name, step -> {
            AtomicInteger count = new AtomicInteger();
            read(source, notes, (object, place) -> {
                copy.add(object, place);
                if (count.incrementAndGet() % PROGRESS_OBJECTS == 0) {
                    step.detail("(" + count + " objects)");
                }
            });
            return "";
        });
        progress.step("Writing the copy", step -> {
            ClusterCopy.Result result = copy.finish();
            if (result.report().taken().isEmpty()) {
                throw new UserError(name + " has no objects that can be imported"
                        + result.report().text().lines().skip(1).map(line -> " " + line.strip())
                                .collect(Collectors.joining("", ".", "")));
            }
            requireSpace(cluster, result.values().values().stream().mapToLong(value -> value.length).sum());
            EtcdKeyValues.write(cluster.initialSnapshot(), result.values());
            result.report().write(cluster.importReport());
            return "";
        });
    }

    private static void read(ImportSource source, Notes notes, ObjectSink sink) throws IOException {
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
