package io.myriad.cli.cluster;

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

import org.jspecify.annotations.Nullable;

import io.myriad.cli.process.Supervisor;

/**
 * The directory of one cluster. Only its owner can enter it.
 *
 * @param root
 *            {@code ~/.myriad/clusters/NAME}
 */
public record ClusterDirectory(Path root) {
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /** The name of the cluster. */
    public String name() {
        return String.valueOf(root.getFileName());
    }

    /** The cluster's settings and ports; a directory without it is not a cluster. */
    public Path state() {
        return root.resolve("cluster.yaml");
    }

    /** Rules for what simulated pods do, if the cluster has any. */
    public Path behavior() {
        return root.resolve("behavior.yaml");
    }

    /** A KubeSchedulerConfiguration, if the cluster has one. */
    public Path scheduling() {
        return root.resolve("scheduling.yaml");
    }

    /** Copies of the files that the user's flags name. */
    Path files() {
        return root.resolve("files");
    }

    /** Certificates and the kubeconfig files made from them. */
    public Pki pki() {
        return new Pki(root.resolve("pki"));
    }

    /** The stores' data, a directory each. */
    public Path data() {
        return root.resolve("data");
    }

    /** Logs, a file per process. */
    public Path logs() {
        return root.resolve("logs");
    }

    /** Pid files and what else the supervisor keeps. */
    public Path run() {
        return root.resolve("run");
    }

    /** What the API servers make at their first start. */
    public Path bootstrapObjects() {
        return root.resolve(BootstrapObjects.FILE);
    }

    /** The arguments of the all-in-one process. */
    public Path arguments() {
        return run().resolve("arguments");
    }

    /** The log of a process. */
    public Path log(String process) {
        return logs().resolve(process + ".log");
    }

    /** The supervisor of the cluster's processes. */
    public Supervisor supervisor() {
        return new Supervisor(run(), logs());
    }

    /** Is there until the cluster has been created as a whole. */
    private Path unfinished() {
        return root.resolve("unfinished");
    }

    /** Whether this is what a creation left behind that was interrupted, or a deletion. */
    public boolean isRemnant() {
        return Files.exists(root) && (!Files.exists(state()) || Files.exists(unfinished()));
    }

    /** The cluster has been created. */
    public void finish() throws IOException {
        Files.deleteIfExists(unfinished());
    }

    /** Makes the directory of a new cluster. */
    void create() throws IOException {
        Path parent = root.getParent();
        if (parent != null) {
            Files.createDirectories(parent, OWNER_ONLY);
        }
        Files.createDirectory(root, OWNER_ONLY);
        Files.createFile(unfinished());
        prepare();
    }

    /** Makes what must be there before processes start, and may have been tidied away since. */
    public void prepare() throws IOException {
        for (Path directory : new Path[]{data(), logs(), run()}) {
            Files.createDirectories(directory, OWNER_ONLY);
        }
    }

    /** Removes the directory and all in it. */
    void delete() throws IOException {
        delete(root);
    }

    /** Removes a directory of processes that have ended, and all in it; what vanishes meanwhile is no failure. */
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
