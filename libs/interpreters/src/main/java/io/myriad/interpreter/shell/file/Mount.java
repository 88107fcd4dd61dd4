package io.myriad.interpreter.shell.file;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A volume at a path in a container. Its files are in two layers, and the newer version of a file wins.
 *
 * @param path the absolute mount path; empty for the root
 * @param subPath the absolute path in the volume that is mounted; empty for all of it
 * @param predicted the initial files and those that the pod's commands write, in the pod's virtual time
 * @param live the files that exec sessions write, in real time; null if they are not visible
 */
public record Mount(String path, String subPath, Kind kind, boolean readOnly, Supplier<Volume> predicted,
        @Nullable Supplier<Volume> live) {
    /** The kind of a volume, which determines what is known about its initial files. */
    public enum Kind {
        /** The root file system of an unknown image. Only {@code /tmp} is assumed to be empty. */
        IMAGE,
        /** The root file system of the busybox image, which has files only in its system directories. */
        BUSYBOX,
        /** A volume that starts empty. */
        EMPTY,
        /** A volume whose initial files are unknown, such as a PersistentVolume. */
        EXTERNAL,
        /** Files from API objects. */
        PROJECTED,
        /** Files from API objects that have not been read. */
        HIDDEN
    }

    /** Whether the pod's containers share the volume and may write to it. */
    boolean isShared() {
        return kind == Kind.EMPTY || kind == Kind.EXTERNAL;
    }

    /** Whether this is the root or a shared volume, and writable. */
    boolean isWritableVolume() {
        return !readOnly && (path.isEmpty() || isShared());
    }

    boolean contains(String absolute) {
        return absolute.startsWith(path)
                && (absolute.length() == path.length() || absolute.charAt(path.length()) == '/');
    }

    /** Translates a path in the container to the path in the volume. */
    String inner(String absolute) {
        return subPath + absolute.substring(path.length());
    }
}
