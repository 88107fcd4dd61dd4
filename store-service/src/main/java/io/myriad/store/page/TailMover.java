package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Moves the last runs of the file into free pages before them, so that the file can be truncated.
 *
 * <p>The page map tells where the last run begins, and the run's header contains its kind and a key, with which the
 * reference to it is found ({@link RunKind}). So a step costs as much as it moves, without a scan of the tree. The
 * header is trusted only if the reference found leads back to the run.
 *
 * <p>Nodes are moved by editing them without a change: the transaction writes them and their parents to other pages.
 * It stops before it would need more pages than are free before the moved runs, because that would make the file
 * longer.
 */
final class TailMover {

    /**
     * Upper estimate of the extra pages written when a run moves: its parent nodes, and the page map chunks for its old
     * and new pages.
     */
    private static final int PAGES_ABOVE_A_RUN = 16;

    private final Pages pages;
    private final PageSpace space;
    private final MapPages mapPages;
    private final TreeEditor editor;

    TailMover(Pages pages, PageSpace space, MapPages mapPages, TreeEditor editor) {
        this.pages = pages;
        this.space = space;
        this.mapPages = mapPages;
        this.editor = editor;
    }

    /** Moves up to {@code maxPages} pages, but at least one run if possible; returns the number of pages moved. */
    int move(int maxPages) throws IOException {
        PageMap map = space.map();
        int moved = 0;
        int before = space.pages();
        while (true) {
            int start = map.lastRun(before);
            int length = map.runLength(start);
            if (start < MetaPage.PAGES || moved > 0 && moved + length > maxPages || !isWorthwhile(start, length)) {
                return moved;
            }
            before = start;
            if (!space.isFresh(start)) {
                space.allocateBefore(start);
                moveRun(start, length);
                moved += length;
            }
        }
    }

    /** Whether there are enough free pages before the run for it and for the other pages that the move rewrites. */
    private boolean isWorthwhile(int start, int length) {
        long above = space.pages() - start;
        long needed = length + editor.nodes() + mapPages.pagesToSave(space.map()) + PAGES_ABOVE_A_RUN;
        return space.fitsBefore(length, start) && space.freePages() - above >= needed;
    }

    private void moveRun(int start, int length) throws IOException {
        ByteBuffer run = pages.readUnchecked(start, length * Pages.PAGE_BYTES);
        boolean found = switch (RunKind.of(run, start, pages)) {
            case NODE -> {
                int at = run.getShort(RunKind.HEADER_BYTES);
                yield editor.moveNode(bytes(run, at + 6, run.getShort(at)), run.get(1), start);
            }
            case VALUE -> editor.moveValue(bytes(run, RunKind.HEADER_BYTES, run.getShort(2)), start);
            case MAP_CHUNK -> {
                int chunk = run.getInt(4);
                boolean lies = chunk >= 0 && mapPages.chunk(chunk).page() == start;
                // A chunk for pages beyond the truncated file is dropped when the map is saved, and must not be rewritten.
                if (lies && chunk < space.map().chunks()) {
                    space.map().changed().set(chunk);
                }
                yield lies;
            }
            // Every transaction rewrites the index anyway.
            case MAP_INDEX -> mapPages.index().page() == start;
        };
        if (!found) {
            throw pages.corrupt(start, "page is not referenced");
        }
    }

    private byte[] bytes(ByteBuffer run, int offset, int length) throws IOException {
        if (offset < 0 || length < 0 || length > run.limit() - offset) {
            throw pages.corrupt(run.limit(), "invalid key length " + length + " at byte " + offset);
        }
        return Arrays.copyOfRange(run.array(), offset, offset + length);
    }
}
