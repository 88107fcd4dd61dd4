package io.myriad.hollow.preflight;

import org.jspecify.annotations.Nullable;

/**
 * What is known about a path before a container starts.
 *
 * @param text the content of a file, or null if it is unknown
 */
public record FileInfo(Type type, boolean executable, @Nullable String text) {
    public static final FileInfo UNKNOWN = new FileInfo(Type.UNKNOWN, false, null);
    public static final FileInfo ABSENT = new FileInfo(Type.ABSENT, false, null);
    public static final FileInfo DIRECTORY = new FileInfo(Type.DIRECTORY, false, null);
    static final FileInfo PLAIN_FILE = new FileInfo(Type.FILE, false, null);

    /** What is at the path. */
    public enum Type {
        UNKNOWN,
        ABSENT,
        DIRECTORY,
        FILE
    }

    boolean isAbsent() { return type == Type.ABSENT; }

    boolean isFile() { return type == Type.FILE; }

    boolean isDirectory() { return type == Type.DIRECTORY; }
}
