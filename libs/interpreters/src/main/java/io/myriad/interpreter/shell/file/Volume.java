package io.myriad.interpreter.shell.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Files by absolute path, with their versions over time. Commands run ahead in virtual time, so a volume can hold
 * versions that are not visible yet. Thread-safe.
 */
public final class Volume {
    /** The pseudo-path whose versions mark when an unknown program may have changed the volume. */
    static final String UNKNOWN_WRITES = "?";
    /** The memory of a version, in addition to its path and content. */
    private static final int VERSION_BYTES = 256;
    /** The stamp of the files that a volume starts with, which is earlier than that of any write. */
    static final Stamp INITIAL = new Stamp(Long.MIN_VALUE, 0);

    /**
     * The time of a write.
     *
     * @param writer orders containers that write in the same millisecond
     */
    record Stamp(long millis, int writer) implements Comparable<Stamp> {
        private static final Comparator<Stamp> ORDER = Comparator.comparingLong(Stamp::millis)
                .thenComparingInt(Stamp::writer);

        @Override
        public int compareTo(Stamp other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * @param job the background job that wrote it, if any
     * @param entry null if the path was deleted
     * @param bytes the memory that is charged for it
     */
    record Version(Stamp stamp, @Nullable Object job, @Nullable FileEntry entry, long bytes) {}

    /** The versions of one path. */
    private static final class History {
        private final NavigableMap<Stamp, Version> versions = new TreeMap<>();
        /** The result of the last append, which alone may extend its array. */
        private @Nullable FileEntry extensible;
    }

    private final NavigableMap<String, History> paths = new TreeMap<>();
    private final LongPredicate reserve;

    /** @param reserve reserves bytes, or frees them if negative; returns false if they are not available */
    public Volume(LongPredicate reserve) {
        this.reserve = reserve;
    }

    /** Adds an entry that exists from the beginning, and its parent directories. The caller accounts for the memory. */
    public synchronized void add(String path, FileEntry entry) {
        history(path).versions.put(INITIAL, new Version(INITIAL, null, entry, 0));
        for (int slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
            if (history(path.substring(0, slash)).versions.putIfAbsent(INITIAL,
                    new Version(INITIAL, null, FileEntry.directory(entry.modified()), 0)) != null) {
                return;
            }
        }
    }

    /** Records that the real volume may start with more files than those that were added. */
    public synchronized void markIncomplete() {
        history(UNKNOWN_WRITES).versions.put(INITIAL, new Version(INITIAL, null, null, 0));
    }

    /** Whether a path has, or has ever had, an entry. */
    public synchronized boolean knows(String path) {
        return paths.containsKey(path);
    }

    private History history(String path) {
        return paths.computeIfAbsent(path, key -> new History());
    }

    /** Returns the version that is current at the given time. */
    synchronized @Nullable Version at(String path, Stamp stamp) {
        History history = paths.get(path);
        Map.Entry<Stamp, Version> found = history == null ? null : history.versions.floorEntry(stamp);
        return found == null ? null : found.getValue();
    }

    /** Returns the time of the next version. */
    synchronized @Nullable Stamp next(String path, Stamp stamp) {
        History history = paths.get(path);
        return history == null ? null : history.versions.higherKey(stamp);
    }

    /** Returns all paths that have ever existed below a directory, relative to it. */
    synchronized List<String> below(String directory) {
        List<String> names = new ArrayList<>();
        for (String path : paths.subMap(directory + '/', directory + (char) ('/' + 1)).keySet()) {
            names.add(path.substring(directory.length() + 1));
        }
        return names;
    }

    /** @param supersedes whether earlier versions are no longer needed */
    synchronized void put(String path, Stamp stamp, @Nullable Object job, @Nullable FileEntry entry, boolean supersedes)
            throws FileException {
        long bytes = overhead(path) + (entry == null ? 0 : entry.size());
        charge(bytes - replacedBytes(path, stamp, supersedes));
        store(path, new Version(stamp, job, entry, bytes), supersedes);
    }

    /**
     * Appends to a file, which may be from another volume.
     *
     * @return the number of bytes copied
     */
    @SuppressWarnings("ReferenceEquality") // only the same instance owns the rest of its array
    synchronized int append(String path, Stamp stamp, @Nullable Object job, FileEntry file, byte[] bytes, int offset,
            int length, long modified, boolean supersedes) throws FileException {
        History history = paths.get(path);
        boolean inPlace = history != null && history.extensible == file;
        long replaced = replacedBytes(path, stamp, supersedes);
        long total = inPlace ? Math.max(replaced, overhead(path)) + length : overhead(path) + file.size() + length;
        charge(total - replaced);
        FileEntry longer = file.append(bytes, offset, length, inPlace, modified);
        store(path, new Version(stamp, job, longer, total), supersedes).extensible = longer;
        return inPlace ? length : longer.size();
    }

    private static long overhead(String path) {
        return VERSION_BYTES + 2L * path.length();
    }

    private long replacedBytes(String path, Stamp stamp, boolean supersedes) {
        History history = paths.get(path);
        long bytes = 0;
        if (history != null) {
            for (Version version : history.versions.subMap(supersedes ? INITIAL : stamp, true, stamp, true).values()) {
                bytes += version.bytes;
            }
        }
        return bytes;
    }

    private void charge(long bytes) throws FileException {
        if (!reserve.test(bytes)) {
            throw new FileException("No space left on device");
        }
    }

    private History store(String path, Version version, boolean supersedes) {
        History history = history(path);
        if (supersedes) {
            history.versions.headMap(version.stamp).clear();
        }
        history.versions.put(version.stamp, version);
        history.extensible = null;
        return history;
    }

    /** Removes all versions of a path. */
    synchronized void forget(String path) throws FileException {
        History history = paths.remove(path);
        if (history != null) {
            charge(-history.versions.values().stream().mapToLong(Version::bytes).sum());
        }
    }

    /**
     * Undoes the writes of a container from the given time on.
     *
     * @return the number of versions examined
     */
    public int undo(int writer, long fromMillis) {
        return undo(version -> version.stamp.writer == writer && version.stamp.millis >= fromMillis);
    }

    synchronized int undo(Predicate<Version> undone) {
        int examined = 0;
        for (History history : paths.values()) {
            examined += history.versions.size();
            if (history.versions.values().removeIf(version -> undone.test(version) && reserve.test(-version.bytes))) {
                history.extensible = null;
            }
        }
        paths.values().removeIf(history -> history.versions.isEmpty());
        return examined;
    }

    /** Returns an independent volume with the same versions, whose memory stays charged to this one. */
    public synchronized Volume copy() {
        Volume copy = new Volume(reserve);
        paths.forEach((path, history) -> history.versions.forEach((stamp, version) -> copy.history(path).versions
                .put(stamp, new Version(stamp, version.job, version.entry, 0))));
        return copy;
    }
}
