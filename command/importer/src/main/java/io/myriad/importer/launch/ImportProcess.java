package io.myriad.importer.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.terminal.Terminal;
import io.myriad.terminal.UserError;

/** The importer runs in a separate process, since it needs the services' code and much more memory than the command. */
public final class ImportProcess {
    /** The exit code of a JVM with {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private ImportProcess() {}

    /** Writes the initial data of a new cluster. */
    public static ImportReport run(ImportSource source, ClusterDirectory cluster, JavaCommand java, Terminal terminal)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(java.ofImporter(terminal.interactive()));
        command.add(cluster.root().toString());
        command.addAll(source.arguments());
        run("the importer", command, cluster);
        ImportReport report = ImportReport.read(cluster.importReport());
        cluster.recordImportedNodes(report.taken().getOrDefault("Node", 0));
        return report;
    }

    /**
     * Runs a program that imports. It writes its progress to standard error, and an error message to standard output.
     * Credential plugins may prompt.
     */
    public static void run(String program, List<String> command, ClusterDirectory cluster)
            throws IOException, InterruptedException {
        Path output = cluster.log("importer");
        Process process = new ProcessBuilder(command).inheritIO().redirectOutput(output.toFile()).start();
        try {
            int exitCode = process.waitFor();
            if (exitCode != 0) {
                throw failure(program, exitCode, Files.readAllLines(output), cluster);
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    private static UserError failure(String program, int exitCode, List<String> output, ClusterDirectory cluster) {
        if (exitCode == OUT_OF_MEMORY) {
            return new UserError("the objects do not fit into half of this machine's memory; import a smaller dump");
        }
        return new UserError(output.isEmpty()
                ? program + " exited with code " + exitCode + "; check that " + cluster.root().getParent()
                        + " has free disk space, and this machine free memory"
                : output.getLast());
    }
}
