package io.myriad.interpreter.shell.file;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** One version of a file or directory. Immutable: successive versions may share an array, but only extend it. */
public final class FileEntry {
    /** The permissions of a new file. */
    public static final int FILE_MODE = 0644;
    private static final int DIRECTORY_MODE = 0755;
    private static final byte[] EMPTY = {};

    private final byte[] data;
    private final int size;
    private final boolean directory;
    private final int mode;
    private final long modified;

    private FileEntry(byte[] data, int size, boolean directory, int mode, long modified) {
        this.data = data;
        this.size = size;
        this.directory = directory;
        this.mode = mode;
        this.modified = modified;
    }

    /** Returns a file that takes ownership of the content. Times are in milliseconds since the epoch. */
    public static FileEntry file(byte[] content, int mode, long modified) {
        return new FileEntry(content, content.length, false, mode, modified);
    }

    /** Returns a file with the given text. */
    public static FileEntry file(String text, long modified) {
        return file(text.getBytes(StandardCharsets.UTF_8), FILE_MODE, modified);
    }

    /** Returns a directory. */
    public static FileEntry directory(long modified) {
        return new FileEntry(EMPTY, 0, true, DIRECTORY_MODE, modified);
    }

    /** Whether this is a directory rather than a regular file. */
    public boolean isDirectory() { return directory; }

    /** Returns the size in bytes. */
    public int size() {
        return size;
    }

    /** Returns the permission bits. */
    public int mode() {
        return mode;
    }

    /** Whether any user may execute the file. */
    public boolean isExecutable() { return (mode & 0111) != 0; }

    /** Returns the modification time. */
    public long modified() {
        return modified;
    }

    /** Returns a stream of the content, without copying it. */
    public InputStream open() {
        return new ByteArrayInputStream(data, 0, size);
    }

    /** Returns a copy of the content. */
    public byte[] content() {
        return Arrays.copyOf(data, size);
    }

    /** @param inPlace whether no other version uses the array beyond this version's size */
    FileEntry append(byte[] bytes, int offset, int length, boolean inPlace, long time) {
        int total = size + length;
        byte[] target = inPlace && total <= data.length ? data : Arrays.copyOf(data, total + size / 4);
        System.arraycopy(bytes, offset, target, size, length);
        return new FileEntry(target, total, false, mode, time);
    }
}
