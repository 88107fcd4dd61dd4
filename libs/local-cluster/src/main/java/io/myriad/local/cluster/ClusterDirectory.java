package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.myriad.files.TextFile;
import io.myriad.local.process.Supervisor;

/**
 * The directory of one cluster, accessible only to its owner.
 *
 * @param root {@code ~/.myriad/clusters/NAME}
 */
public record ClusterDirectory(Path root) {
    private static final String IMPORTED_NODES = "imported-nodes";
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** Returns the name of the cluster. */
    public String name() {
        return String.valueOf(root.getFileName());
    }

    /** Returns the file with the cluster's settings and ports. A directory without it is not a cluster. */
    public Path state() {
        return root.resolve("cluster.yaml");
    }

    /** Returns the optional file with the behavior rules for simulated pods. */
    public Path behavior() {
        return root.resolve("behavior.yaml");
    }

    /** Returns the optional KubeSchedulerConfiguration file. */
    public Path scheduling() {
        return root.resolve("scheduling.yaml");
    }

    /** Returns the directory with copies of the files that the user's flags name. */
    Path files() {
        return root.resolve("files");
    }

    /** Returns the certificates and the kubeconfig files generated from them. */
    public Pki pki() {
        return new Pki(root.resolve("pki"));
    }

    /** Returns the parent of the store members' data directories. */
    public Path data() {
        return root.resolve("data");
    }

    /** Returns the etcd snapshot that the store members of a clone begin with. */
    public Path initialSnapshot() {
        return data().resolve("initial.db");
    }

    /** Returns the report of the import, if the cluster is a copy of another one. */
    public Path importReport() {
        return root.resolve("import.json");
    }

    /** Records the number of imported Nodes, for which the JVMs are sized in addition to those of the pools. */
    public void recordImportedNodes(int nodes) throws IOException {
        TextFile.replace(root.resolve(IMPORTED_NODES), nodes + "\n");
    }

    public int importedNodes() {
        try {
            return Integer.parseInt(Files.readString(root.resolve(IMPORTED_NODES)).strip());
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the path of a file relative to this directory. */
    public String relative(Path file) {
        return root.relativize(file).toString();
    }

    /** Returns the log directory, which has one file per process. */
    public Path logs() {
        return root.resolve("logs");
    }

    /** Returns the supervisor's directory, with the PID files. */
    public Path run() {
        return root.resolve("run");
    }

    /** Returns the file with the objects that the API servers create at startup. */
    public Path bootstrapObjects() {
        return root.resolve(BootstrapObjects.FILE);
    }

    /** Returns the arguments file of the all-in-one process. */
    public Path arguments() {
        return run().resolve("arguments");
    }

    /** Returns the simulators' file with the pools, which is generated from the cluster's state. */
    public Path pools() {
        return run().resolve("pools.yaml");
    }

    /** Returns the load balancer's file with the URLs of the API servers, one per line. */
    public Path backends() {
        return run().resolve("backends");
    }

    /** Returns the optional file with the arguments of the process that saves scheduled backups. */
    public Path backupSchedule() {
        return root.resolve("backup.args");
    }

    /** Returns the file with the bearer token that the management ports require for everything but health. */
    public Path managementToken() {
        return root.resolve("management.token");
    }

    /** Returns the log file of a process. */
    public Path log(String process) {
        return logs().resolve(process + ".log");
    }

    /** Returns the supervisor of the cluster's processes. */
    public Supervisor supervisor() {
        return new Supervisor(run(), logs());
    }

    /** Returns the marker file that exists until the cluster is completely created. */
    private Path unfinished() {
        return root.resolve("unfinished");
    }

    /** Whether the directory is left over from an interrupted creation or deletion. */
    public boolean isRemnant() {
        return Files.exists(root) && (!Files.exists(state()) || Files.exists(unfinished()));
    }

    /** Marks the cluster as completely created. */
    public void finish() throws IOException {
        Files.deleteIfExists(unfinished());
    }

    /** Creates the directory of a new cluster. */
    void create() throws IOException {
        Path parent = root.getParent();
        if (parent != null) {
            Files.createDirectories(parent, OWNER_ONLY);
        }
        Files.createDirectory(root, OWNER_ONLY);
        Files.createFile(unfinished());
        prepare();
    }

    /** Creates the subdirectories and the token that the processes need, which may have been deleted since the last start. */
    public void prepare() throws IOException {
        for (Path directory : new Path[]{data(), logs(), run()}) {
            Files.createDirectories(directory, OWNER_ONLY);
        }
        if (Files.notExists(managementToken())) {
            TextFile.replace(managementToken(), UUID.randomUUID() + "\n");
        }
    }

    /** Deletes the directory recursively. */
    void delete() throws IOException {
        delete(root);
    }

    /** Recursively deletes a directory whose processes have exited. Files that vanish concurrently are ignored. */
    public static void delete(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path emptied, @Nullable IOException failure)
                    throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.deleteIfExists(emptied);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
