package io.myriad.store.state;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.Set;

import io.myriad.store.disk.DiskRoom;
import io.myriad.store.page.PageFile;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;
import io.myriad.store.page.ReadAhead;

/**
 * The page file of a {@link StateCheckpoint}, which is reopened after a failed write, and its defragmentation.
 *
 * <p>Thread-safe. Each modification holds this object's monitor, so a checkpoint waits for a step of defragmentation.
 */
public final class StateFile implements AutoCloseable {

    /** The file counts as fragmented if less than this percentage of it is in use. */
    private static final int DENSE_PERCENT = 75;

    private final Path path;
    private final Opener opener;
    private final Runnable unexpectedCommit;
    private volatile PageFile file;
    private volatile DatabaseSize size;
    private volatile DiskRoom room = DiskRoom.UNLIMITED;
    private DictionaryRetirement retirement = new DictionaryRetirement();

    /** Opens a page file, creating an empty one if it does not exist. */
    @FunctionalInterface
    public interface Opener {
        PageFile open(Path path) throws IOException;
    }

    /** Fills and commits a transaction. */
    @FunctionalInterface
    interface Change {
        void apply(PageTransaction transaction) throws IOException;
    }

    /** Reads from one committed state. */
    @FunctionalInterface
    interface Query<T> {
        T apply(PageReader reader) throws IOException;
    }

    /** @param unexpectedCommit called if a transaction has taken effect although its commit reported an error */
    StateFile(Path path, Opener opener, Runnable unexpectedCommit) throws IOException {
        this.path = path;
        this.opener = opener;
        this.unexpectedCommit = unexpectedCommit;
        file = opener.open(path);
        size = new DatabaseSize(file.fileBytes(), file.usedBytes(), 0);
    }

    /** Returns the file's path, for error messages. */
    public Path path() {
        return path;
    }

    PageReader read() {
        return file.read();
    }

    ReadAhead readAhead() throws IOException {
        return file.readAhead();
    }

    /** Runs a query, and repeats it if the file was reopened meanwhile. */
    <T> T query(Query<T> query) throws IOException {
        PageFile from = file;
        try (PageReader reader = from.read()) {
            return query.apply(reader);
        } catch (ClosedChannelException e) {
            synchronized (this) {
                if (file == from) {
                    throw e;
                }
            }
            return query(query);
        }
    }

    long appliedIndex() {
        try (PageReader reader = file.read()) {
            return reader.appliedIndex();
        }
    }

    /** Runs a transaction, and reopens the file if that fails. */
    synchronized void write(Change change) throws IOException {
        try (PageTransaction transaction = begin()) {
            change.apply(transaction);
        } catch (IOException | RuntimeException e) {
            reopenAfter(e);
            throw e;
        }
    }

    /** Begins a transaction. If a write has failed and reopening the file failed too, it tries to reopen it first. */
    private PageTransaction begin() throws IOException {
        if (file.hasFailed()) {
            reopen();
        }
        return file.begin();
    }

    private void reopenAfter(Exception failure) {
        try {
            reopen();
            file.begin().close(); // truncates the pages of the failed transaction
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** The reopened file has the old state, or the new one although the commit reported an error. */
    private void reopen() throws IOException {
        PageFile before = file;
        long index = appliedIndex();
        PageFile reopened = opener.open(path);
        try (PageReader state = reopened.read()) {
            if (state.appliedIndex() < index) {
                reopened.close();
                throw new IOException(path + " was deleted or replaced while in use: it has applied index "
                        + state.appliedIndex() + " instead of " + index);
            }
        }
        file = reopened;
        before.close();
        if (appliedIndex() != index) {
            unexpectedCommit.run();
        }
    }

    /** Sets the check for transactions whose size is not known in advance, since it depends on compression. */
    public void growWithin(DiskRoom limit) {
        room = limit;
    }

    DiskRoom room() {
        return room;
    }

    /** Returns the size at the last {@link #measure}. */
    DatabaseSize size() {
        return size;
    }

    /** Records the file's size, and the size of the key-values in it. */
    synchronized void measure(long keyValueBytes) {
        size = new DatabaseSize(file.fileBytes(), file.usedBytes(), keyValueBytes);
    }

    synchronized long usedBytes() {
        return file.usedBytes();
    }

    /** Whether the file is writable, and fragmented enough to be worth defragmenting. */
    public synchronized boolean isSparse() {
        return !file.hasFailed() && file.usedBytes() < file.fileBytes() / 100 * DENSE_PERCENT;
    }

    /** Runs one defragmentation step; see {@link PageFile#moveTail}. */
    public synchronized int moveTail(int maxPages) throws IOException {
        int moved = file.moveTail(maxPages);
        measure(size.keyValueBytes());
        return moved;
    }

    /** Begins to retire the dictionaries of removed versions; see {@link DictionaryRetirement}. */
    public synchronized void findObsoleteDictionaries() throws IOException {
        try (PageReader state = file.read()) {
            retirement = new DictionaryRetirement(state);
        }
    }

    /** Returns the numbers of the dictionaries that new values must not use. */
    synchronized Set<Integer> retiringDictionaries() {
        return retirement.numbers();
    }

    /** Runs one step of the retirement; returns whether another must follow. */
    public synchronized boolean retireDictionaries() throws IOException {
        if (retirement.numbers().isEmpty()) {
            return false;
        }
        try {
            write(transaction -> {
                try (PageReader state = file.read()) {
                    transaction.growWithin(room);
                    retirement.step(state, transaction);
                }
            });
        } catch (IOException | RuntimeException e) {
            retirement = new DictionaryRetirement();
            throw e;
        }
        measure(size.keyValueBytes());
        return !retirement.numbers().isEmpty();
    }

    /** See {@link PageFile#eraseFreePages}. */
    public synchronized int eraseFreePages(int from, int maxPages) throws IOException {
        return file.eraseFreePages(from, maxPages);
    }

    /** See {@link PageFile#restedNanos}. */
    public long restedNanos() {
        return file.restedNanos();
    }

    /** Reads the whole file and throws if it is inconsistent. Must not be called while a checkpoint is written. */
    public void checkInvariants() throws IOException {
        file.checkInvariants();
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
