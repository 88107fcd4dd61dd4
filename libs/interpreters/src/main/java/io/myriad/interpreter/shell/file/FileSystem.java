package io.myriad.interpreter.shell.file;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.Volume.Stamp;
import io.myriad.interpreter.shell.file.Volume.Version;

/**
 * The files of a container as one process sees them at the time of its clock. Paths are absolute and normalized. Not
 * thread-safe.
 */
public final class FileSystem {
    /** Linux's PATH_MAX. */
    private static final int PATH_LENGTH_MAX = 4_096;
    /** The work charged for a new version, which bounds the memory of a volume's history. */
    private static final int WRITE_WORK = 32;

    private static final Pattern BUSYBOX_DIRECTORIES = Pattern.compile("/(bin|dev|etc|lib|lib64|proc|sys|usr|var)/");
    private static final FileEntry MOUNT_POINT = FileEntry.directory(0);

    /** Whether a path that the simulation does not have could exist in a real container. */
    public enum Absence {
        CERTAIN,
        UNCERTAIN,
        /** It is in a volume whose API objects have not been read. */
        HIDDEN
    }

    /** The process that uses the files. */
    public interface Caller {
        /** Returns the time of its clock, in milliseconds since the epoch. */
        long millis();

        /** Returns the background job that is running, if any. */
        @Nullable
        Object job();
    }

    /**
     * A container's place in the virtual time of its pod.
     *
     * @param writer the container's index in the pod
     * @param shift the pod's virtual time minus the time of the process's clock
     * @param writesLive whether writes go to the live layer instead of the predicted one
     */
    public record View(int writer, long shift, boolean writesLive) {}

    private final List<Mount> mounts;
    private final View view;
    private final Caller process;
    private final Budget budget;
    private long activity;
    private long untilChange = Long.MAX_VALUE;
    private boolean wrote;
    private boolean readShared;
    private boolean wroteShared;

    /** @param mounts must include the root */
    public FileSystem(List<Mount> mounts, View view, Caller process, Budget budget) {
        budget.spend(mounts.size());
        this.mounts = mounts.stream().sorted(Comparator.comparingInt(mount -> -mount.path().length())).toList();
        this.view = view;
        this.process = process;
        this.budget = budget;
    }

    /** Returns a counter that grows with every write, and every read of a path that will change later. */
    public long activity() {
        return activity;
    }

    /** Returns the shortest time from a read until the path that was read changes, or {@link Long#MAX_VALUE}. */
    public long untilChange() {
        return untilChange;
    }

    /** Whether anything was written. */
    public boolean hasWritten() {
        return wrote;
    }

    /** Whether a volume that outlives the container was read. */
    public boolean hasReadShared() {
        return readShared;
    }

    /** Whether a volume that outlives the container was, or may have been, written. */
    public boolean hasWrittenShared() {
        return wroteShared;
    }

    private Mount mount(String path) {
        budget.spend(path.length() + (long) mounts.size());
        for (Mount mount : mounts) {
            if (mount.contains(path)) {
                return mount;
            }
        }
        return mounts.getLast();
    }

    private Stamp stamp(boolean live) {
        return live ? new Stamp(process.millis(), 0) : new Stamp(process.millis() + view.shift, view.writer);
    }

    // ---- reading

    /** Returns a file or directory, or null if there is none. */
    public @Nullable FileEntry get(String path) {
        Mount mount = mount(path);
        Version version = version(mount, mount.inner(path));
        if (version != null && version.entry() != null) {
            return version.entry();
        }
        String directory = path.equals("/") ? path : path + "/";
        boolean leadsToMount = mounts.stream().anyMatch(other -> (other.path() + "/").startsWith(directory));
        return leadsToMount ? MOUNT_POINT : null;
    }

    private @Nullable Version version(Mount mount, String inner) {
        readShared |= mount.isShared();
        Version predicted = version(mount.predicted().get(), inner, stamp(false));
        Supplier<Volume> live = mount.live();
        Version written = live == null ? null : version(live.get(), inner, stamp(true));
        return written != null
                && (predicted == null || written.stamp().millis() + view.shift >= predicted.stamp().millis())
                        ? written
                        : predicted;
    }

    private @Nullable Version version(Volume volume, String inner, Stamp now) {
        Stamp next = volume.next(inner, now);
        if (next != null) {
            activity++;
            untilChange = Math.min(untilChange, next.millis() - now.millis());
        }
        return volume.at(inner, now);
    }

    /** Whether the current version of a path was written by the pod's commands. */
    public boolean isPredicted(String path) {
        Mount mount = mount(path);
        Version version = version(mount, mount.inner(path));
        return version != null && !version.stamp().equals(Volume.INITIAL)
                && version.equals(mount.predicted().get().at(mount.inner(path), stamp(false)));
    }

    /** Whether a path is a directory. */
    public boolean isDirectory(String path) {
        FileEntry entry = get(path);
        return entry != null && entry.isDirectory();
    }

    /** Returns the names of a directory's entries. */
    public NavigableSet<String> names(String directory) {
        String parent = directory.equals("/") ? "" : directory;
        Mount mount = mount(directory);
        NavigableSet<String> names = new TreeSet<>();
        addFirstSegments(mount.predicted().get().below(mount.inner(parent)), names);
        Supplier<Volume> live = mount.live();
        if (live != null) {
            addFirstSegments(live.get().below(mount.inner(parent)), names);
        }
        addFirstSegments(mounts.stream().map(Mount::path).filter(path -> path.startsWith(parent + "/"))
                .map(path -> path.substring(parent.length() + 1)).toList(), names);
        names.removeIf(name -> get(parent + "/" + name) == null);
        return names;
    }

    private void addFirstSegments(List<String> paths, NavigableSet<String> names) {
        for (String path : paths) {
            budget.spend(path.length());
            int slash = path.indexOf('/');
            if (names.add(slash < 0 ? path : path.substring(0, slash))) {
                budget.occupy(Budget.bytes(path.length()));
            }
        }
    }

    /** Returns how certain it is that a path for which {@link #get} returns null does not exist. */
    public Absence absence(String path) {
        Mount mount = mount(path);
        String inner = mount.inner(path);
        Version deleted = version(mount, inner);
        Version unknown = version(mount, Volume.UNKNOWN_WRITES);
        if (unknown != null && (deleted == null || unknown.stamp().compareTo(deleted.stamp()) >= 0)) {
            return Absence.UNCERTAIN;
        }
        if (deleted != null || mount.predicted().get().next(inner, stamp(false)) != null) {
            return Absence.CERTAIN; // a command deletes or creates it
        }
        return switch (mount.kind()) {
            case EMPTY, PROJECTED -> Absence.CERTAIN;
            case IMAGE -> path.startsWith("/tmp/") ? Absence.CERTAIN : Absence.UNCERTAIN;
            case BUSYBOX -> BUSYBOX_DIRECTORIES.matcher(path + "/").lookingAt() ? Absence.UNCERTAIN : Absence.CERTAIN;
            case EXTERNAL -> Absence.UNCERTAIN;
            case HIDDEN -> Absence.HIDDEN;
        };
    }

    /** Returns the kind of the volume that a path is in. */
    public Mount.Kind kind(String path) {
        return mount(path).kind();
    }

    // ---- writing

    /** Creates or replaces a file or directory. The caller has checked that its parent exists. */
    public void put(String path, FileEntry entry) throws FileException {
        Mount mount = writable(path);
        budget.spend(entry.size());
        target(mount).put(mount.inner(path), stamp(view.writesLive), process.job(), entry, supersedes());
    }

    /** Appends to a file. The bytes are dropped if it has been deleted. */
    public void append(String path, byte[] bytes, int offset, int length) throws FileException {
        Mount mount = writable(path);
        Volume target = target(mount);
        int copied = 0;
        synchronized (target) { // other sessions may append to the same file
            Version version = version(mount, mount.inner(path));
            FileEntry file = version == null ? null : version.entry();
            if (file != null && !file.isDirectory()) {
                copied = target.append(mount.inner(path), stamp(view.writesLive), process.job(), file, bytes, offset,
                        length, process.millis(), supersedes());
            }
        }
        budget.spend(copied);
    }

    /** Deletes a file or an empty directory. */
    public void delete(String path) throws FileException {
        Mount mount = writable(path);
        if (path.equals(mount.path()) || path.equals("/")) {
            throw new FileException("Device or resource busy");
        }
        String inner = mount.inner(path);
        if (supersedes() && mount.predicted().get().at(inner, stamp(false)) == null) {
            target(mount).forget(inner);
        } else {
            target(mount).put(inner, stamp(view.writesLive), process.job(), null, supersedes());
        }
    }

    /** Records that an unknown program may have created any file in the writable volumes. */
    public void markUnknownWrites() throws FileException {
        for (Mount mount : mounts) {
            budget.spend(WRITE_WORK);
            if (mount.isWritableVolume()) {
                wroteShared |= mount.isShared();
                target(mount).put(Volume.UNKNOWN_WRITES, stamp(view.writesLive), process.job(), null, supersedes());
            }
        }
    }

    /** Undoes the writes that background jobs would make after the current time: those of one job, or all if null. */
    @SuppressWarnings("ReferenceEquality") // a job is identified by its instance
    public void undoLaterWrites(@Nullable Object job) {
        Stamp now = stamp(view.writesLive);
        for (Mount mount : mounts) {
            if (mount.isWritableVolume()) {
                budget.spend(target(mount).undo(version -> version.stamp().millis() > now.millis()
                        && (job == null ? version.stamp().writer() == now.writer() : version.job() == job)) / 8);
            }
        }
    }

    private Mount writable(String path) throws FileException {
        if (path.length() > PATH_LENGTH_MAX) {
            throw new FileException("File name too long");
        }
        Mount mount = mount(path);
        if (mount.readOnly()) {
            throw new FileException("Read-only file system");
        }
        budget.spend(WRITE_WORK);
        activity++;
        wrote = true;
        wroteShared |= mount.isShared();
        return mount;
    }

    private Volume target(Mount mount) {
        return (view.writesLive ? Objects.requireNonNull(mount.live()) : mount.predicted()).get();
    }

    /** Whether a write happens at the present, so that nobody will ask for an earlier version. */
    private boolean supersedes() {
        return view.writesLive && process.job() == null;
    }
}
