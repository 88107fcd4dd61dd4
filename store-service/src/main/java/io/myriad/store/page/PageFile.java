package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DiskRoom;
import io.myriad.store.failpoint.Failpoint;

/**
 * A key-value file with a checkpoint of the state, and the index of the last Raft log entry applied to it.
 *
 * <p><b>Design.</b> A copy-on-write B+tree in pages of 4 KiB. A transaction never overwrites a page that the current
 * state uses. It writes its changes to free pages, from the leaves to the root, and then one of two meta pages, which
 * makes the new root current. Values too long for a leaf are stored in runs of contiguous pages, except for their last
 * bytes. The list of free pages is stored in the file too ({@link PageMap}) and is part of the state.
 *
 * <p><b>Crashes.</b> A commit writes data, syncs, writes the meta page, and syncs again. Until the meta page is
 * complete, the previous state is current, and none of its pages were touched: pages released by a transaction are
 * reused by the next one at the earliest. The two meta pages are written alternately, so a torn meta page leaves the
 * other intact. On open, the newest valid one is used. (If a meta page is damaged later, the previous state is used,
 * some of whose pages may have been reused. They fail their checksum when read, and the caller sees that the applied
 * index is too old for the log.)
 *
 * <p><b>Checksums.</b> Every reference to a page includes the checksum of its content; a meta page contains its own.
 * All data is verified before it is returned: a flipped, torn, lost or misplaced write is reported with file and page
 * ({@link CorruptPageException}).
 *
 * <p><b>Readers</b> hold a root ({@link PageReader}), take no lock and see one state until they close. Its pages are
 * not reused meanwhile.
 *
 * <p><b>I/O</b> uses a file channel and copies to the reader's memory instead of a memory mapping: verified data cannot
 * change afterwards, a failing disk causes an exception at the read, and the file can be truncated, where a mapping
 * would trap. The copy is cheap here: checkpoints are read sequentially when a member starts, and by transactions,
 * which cache what they read.
 *
 * <p><b>Cost.</b> A transaction reads and writes each page on the paths to its changes once, and the chunks of the page
 * map that describe them. Apart from the height of the tree this does not grow with the file, except for 12 bytes per
 * 64 MiB. Allocating and releasing pages is O(1) ({@link FreeList}).
 *
 * <p><b>Threads.</b> One thread at a time may run transactions and {@link #moveTail}; {@link #read} is thread-safe.
 *
 * <p>Shadow paging with two roots is described in Gray and others: The Recovery Manager of the System R Database
 * Manager (1981). LMDB and bbolt use such trees. Checksums in references are used by ZFS.
 */
public final class PageFile implements AutoCloseable {

    /** Page size in bytes. */
    public static final int PAGE_BYTES = Pages.PAGE_BYTES;
    /** The result of {@link #eraseFreePages} at the end of the file. */
    public static final int ERASED = -1;

    private final PageDisk disk;
    private final Pages pages;
    private final MapPages mapPages;
    private final PageSpace space;
    private final long spillBytes;
    /** Committed states that may still have readers, oldest first. The last one is the current state. */
    private final ArrayDeque<FileState> states = new ArrayDeque<>();
    private volatile FileState newest;
    private boolean inTransaction;
    private @Nullable String failure;

    private PageFile(PageDisk disk, long spillBytes) throws IOException {
        this.disk = disk;
        this.spillBytes = spillBytes;
        pages = new Pages(disk);
        MetaPage meta = newestMeta();
        // The meta page may exist only in the page cache, after a failed fsync or a crash before the fsync. It must be
        // on disk before pages of the previous state are reused. It is rewritten because a failed fsync may have
        // dropped the dirty page.
        pages.writePage(meta.page(), meta.encode());
        pages.force();
        mapPages = new MapPages(pages);
        space = new PageSpace(mapPages.load(meta));
        if (disk.size() < Pages.offset(space.pages())) {
            throw pages.corrupt((int) (disk.size() / Pages.PAGE_BYTES),
                    "file is truncated, expected " + space.pages() + " pages");
        }
        newest = new FileState(meta);
        states.add(newest);
    }

    /** Opens a file, or creates an empty one. The caller ensures that it is not open elsewhere. */
    public static PageFile open(Path path) throws IOException {
        return open(FileDisk.open(path, PageFile::format), PageTransaction.SPILL_BYTES);
    }

    /** Opens the page file on a disk, and closes the disk on failure. */
    static PageFile open(PageDisk disk, long spillBytes) throws IOException {
        try {
            return new PageFile(disk, spillBytes);
        } catch (IOException | RuntimeException e) {
            disk.close();
            throw e;
        }
    }

    /** Initializes a new file with an empty state. */
    static void format(PageDisk disk) throws IOException {
        disk.write(ByteBuffer.allocate(MetaPage.PAGES * Pages.PAGE_BYTES), 0);
        MetaPage empty = new MetaPage(0, 0, 0, Extent.NONE, Extent.NONE, MetaPage.PAGES);
        disk.write(empty.encode(), Pages.offset(empty.page()));
        disk.force();
    }

    private MetaPage newestMeta() throws IOException {
        MetaPage found = null;
        for (int page = 0; page < MetaPage.PAGES; page++) {
            MetaPage meta = MetaPage.decode(pages.readUnchecked(page, Pages.PAGE_BYTES));
            if (meta != null && (found == null || meta.transaction() > found.transaction())) {
                found = meta;
            }
        }
        if (found == null) {
            throw pages.corrupt(0, MetaPage.problem(pages.readUnchecked(0, Pages.PAGE_BYTES)));
        }
        return found;
    }

    /** Opens a reader on the newest committed state. Thread-safe. */
    public PageReader read() {
        FileState state = newest;
        while (!state.enter()) {
            state = newest;
        }
        return new PageReader(pages, state);
    }

    /** Whether a write has failed. Nothing is written then until the file is reopened. For the writing thread. */
    public boolean hasFailed() {
        return failure != null;
    }

    /** Begins a write transaction. The previous one must have ended. */
    public PageTransaction begin() throws IOException {
        if (failure != null) {
            throw new IOException(disk.name() + " is read-only after a failed write: " + failure);
        }
        if (inTransaction) {
            throw new IllegalStateException("another transaction is in progress");
        }
        release();
        pages.growFreely();
        inTransaction = true;
        TreeEditor editor = new TreeEditor(pages, space, newest.meta().root());
        return new PageTransaction(this, editor, new TreeWriter(pages, space, editor), spillBytes);
    }

    void commit(TreeWriter writer, long appliedIndex, long appliedTerm) throws IOException {
        // The state on disk is unknown after a failed write or fsync, so nothing more is written.
        failure = "transaction did not complete";
        try {
            Extent root = writer.write();
            Extent mapIndex = mapPages.save(space);
            pages.force();
            MetaPage meta = new MetaPage(newest.meta().transaction() + 1, appliedIndex, appliedTerm, root, mapIndex,
                    space.pages());
            Failpoint.COMMIT_BEFORE_PRE_COMMIT_HOOK.hit();
            pages.writePage(meta.page(), meta.encode());
            Failpoint.COMMIT_AFTER_PRE_COMMIT_HOOK.hit();
            pages.force();
            space.commit(meta.transaction());
            FileState state = new FileState(meta);
            states.add(state);
            newest = state;
            inTransaction = false;
            disk.unthrottle(false);
            release();
            failure = null;
        } catch (IOException | RuntimeException e) {
            failure = e.toString();
            throw e;
        }
    }

    void growWithin(DiskRoom room) {
        pages.growWithin(room, fileBytes());
    }

    void unthrottle() {
        disk.unthrottle(true);
    }

    void rollback() {
        disk.unthrottle(false);
        pages.discard();
        space.rollback();
        inTransaction = false;
    }

    /**
     * Releases pages that no reader needs and truncates the file after the last used page, including leftovers of
     * unfinished transactions.
     */
    private void release() throws IOException {
        while (states.size() > 1 && states.getFirst().retire()) {
            states.removeFirst();
        }
        space.release(states.getFirst().meta().transaction());
        if (disk.size() > Pages.offset(space.pages())) {
            disk.truncate(Pages.offset(space.pages()));
        }
    }

    /**
     * Runs one step of defragmentation: moves runs from the end of the file into earlier free pages and truncates the
     * file. The step is a transaction of its own that does not change the content. It blocks only the caller, which
     * controls the rate.
     *
     * @param maxPages maximum number of pages to move, except that one run is always moved; parent nodes and chunks of
     *         the page map are not counted
     * @return the number of pages moved; 0 if the file cannot shrink, or not while readers pin the free pages
     */
    public int moveTail(int maxPages) throws IOException {
        try (PageTransaction transaction = begin()) {
            int moved = new TailMover(pages, space, mapPages, transaction.editor()).move(maxPages);
            Failpoint.DEFRAG_BEFORE_RENAME.hit();
            if (moved > 0) {
                transaction.commit(newest.meta().appliedIndex(), newest.meta().appliedTerm());
            }
            return moved;
        }
    }

    /**
     * Overwrites free pages with zeros, since they still have the content of deleted entries. Does nothing while readers
     * of older states pin pages.
     *
     * @param from the first page to consider; 0 at the start of a pass
     * @return the page at which the pass continues, or {@link #ERASED}
     */
    public int eraseFreePages(int from, int maxPages) throws IOException {
        try (PageTransaction _ = begin()) {
            if (space.pinnedPages() > 0) {
                return from;
            }
            int page = Math.max(from, MetaPage.PAGES);
            ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
            for (int erased = 0; page < space.pages() && erased < maxPages; page++) {
                if (!space.map().isUsed(page)) {
                    pages.write(page, zeros.clear(), false);
                    erased++;
                }
            }
            pages.force();
            return page < space.pages() ? page : ERASED;
        }
    }

    /** Returns the length of the file in bytes. For the writing thread. */
    public long fileBytes() {
        return Pages.offset(space.pages());
    }

    /** Returns the total time that throttling has paused writes since the file was opened. Thread-safe. */
    public long restedNanos() {
        return disk.restedNanos();
    }

    /** Returns the size of the pages that the newest state uses. For the writing thread. */
    public long usedBytes() {
        return Pages.offset(space.map().usedPages());
    }

    /** Returns the size of the pages that only readers of older states still need. For the writing thread. */
    public long pinnedBytes() {
        return space.pinnedPages() * Pages.PAGE_BYTES;
    }

    /**
     * Reads the whole tree and throws if it is inconsistent with the page map. Must not be called within a transaction.
     */
    public void checkInvariants() throws IOException {
        space.checkInvariants();
        new TreeChecker(pages, space.map()).check(newest.meta(), mapPages);
    }

    /** Speeds up a scan of all entries, for as long as the result is open. */
    public ReadAhead readAhead() throws IOException {
        return new ReadAhead(disk);
    }

    /** Closes the file. An open transaction is discarded. */
    @Override
    public void close() throws IOException {
        disk.close();
    }
}
