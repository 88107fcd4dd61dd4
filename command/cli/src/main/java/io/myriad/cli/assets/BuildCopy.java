package io.myriad.cli.assets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.JavaCommand;

/** Copies a build, so that exported programs do not depend on a checkout, a cache or a package. */
public final class BuildCopy {
    /** The files that only a checkout needs, to track its builds and to record their caches. */
    private static final Set<String> BOOKKEEPING = Set.of("used", "jdk", "recording");

    private BuildCopy() {}

    /** Replaces the target with a copy of the build, and returns the command that runs the copy. */
    public static JavaCommand copy(JavaCommand java, Path target) throws IOException {
        Path build = java.build();
        Path staged = target.resolveSibling(target.getFileName() + ".new");
        ClusterDirectory.delete(staged);
        try (Stream<Path> entries = Files.list(build)) {
            Files.createDirectory(staged);
            for (Path entry : entries.filter(each -> !BOOKKEEPING.contains(String.valueOf(each.getFileName())))
                    .toList()) {
                copy(entry, staged.resolve(build.relativize(entry)));
            }
            ClusterDirectory.delete(target);
            Files.move(staged, target);
        } finally {
            ClusterDirectory.delete(staged);
        }
        // A package has its Java runtime in the build.
        return new JavaCommand(
                java.java().startsWith(build) ? target.resolve(build.relativize(java.java())) : java.java(),
                target);
    }

    /** Keeps the times of the files, on which the startup caches depend. */
    private static void copy(Path source, Path target) throws IOException {
        if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(target);
            try (Stream<Path> entries = Files.list(source)) {
                for (Path entry : entries.toList()) {
                    copy(entry, target.resolve(source.relativize(entry)));
                }
            }
        } else if (Files.isSymbolicLink(source) || !link(source, target)) {
            Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Creates a hard link, unless the file is on another file system or belongs to another user. */
    private static boolean link(Path source, Path target) {
        try {
            Files.createLink(target, source);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
