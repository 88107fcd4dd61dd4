package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Stores the page map in the file: each chunk in a page, and an index of the chunks in a run. Changed chunks are
 * written to new pages, like everything else.
 *
 * <p>Saving the map allocates and releases pages, which changes the map. This terminates because each chunk is
 * assigned a page only once; later changes only affect bits that are written afterwards. So all pages are allocated
 * before the first is written.
 */
final class MapPages {

    /**
     * Extra index entries reserved when the index's run is allocated, because the final allocations may add another
     * chunk.
     */
    private static final int SPARE_CHUNKS = 2;

    private final Pages pages;
    private final List<Extent> chunks = new ArrayList<>();
    private Extent index = Extent.NONE;

    MapPages(Pages pages) {
        this.pages = pages;
    }

    /** Reads the page map that a meta page refers to. */
    PageMap load(MetaPage meta) throws IOException {
        PageMap map = new PageMap();
        map.resize(meta.pages());
        index = meta.mapIndex();
        if (index.isNone()) {
            map.use(0, MetaPage.PAGES);
            return map;
        }
        ByteBuffer content = pages.read(index);
        RunKind.MAP_INDEX.expect(content, index.page(), pages);
        int saved = content.getInt(4);
        // Version 0.5.0 could save chunks for pages beyond the end of the file. The next save drops them.
        if (saved < map.chunks() || saved > map.chunks() + SPARE_CHUNKS) {
            throw pages.corrupt(index.page(), "invalid page map: " + saved + " chunks for " + meta.pages() + " pages");
        }
        for (int chunk = 0; chunk < saved; chunk++) {
            chunks.add(Extent.decode(content, RunKind.HEADER_BYTES + chunk * Extent.ENCODED_BYTES));
        }
        for (int chunk = 0; chunk < map.chunks(); chunk++) {
            Extent extent = chunks.get(chunk);
            ByteBuffer bits = pages.read(extent);
            RunKind.MAP_CHUNK.expect(bits, extent.page(), pages);
            map.load(chunk, bits.position(RunKind.HEADER_BYTES));
        }
        return map;
    }

    /** Returns the location of a chunk, or the null extent if it has not been saved yet. */
    Extent chunk(int chunk) {
        return chunk < chunks.size() ? chunks.get(chunk) : Extent.NONE;
    }

    Extent index() {
        return index;
    }

    /** Returns the number of pages that saving the map would need now. */
    int pagesToSave(PageMap map) {
        return map.changed().cardinality() + indexPages(map);
    }

    private static int indexBytes(int entries) {
        return RunKind.HEADER_BYTES + entries * Extent.ENCODED_BYTES;
    }

    private static int indexPages(PageMap map) {
        return Extent.pagesFor(indexBytes(map.chunks() + SPARE_CHUNKS));
    }

    /**
     * Writes changed chunks and returns the position of the index. The map must not change after that until the state
     * is committed.
     */
    Extent save(PageSpace space) throws IOException {
        PageMap map = space.map();
        while (chunks.size() > map.chunks()) {
            deallocate(space, chunks.removeLast());
        }
        deallocate(space, index);
        int indexEntries = map.chunks() + SPARE_CHUNKS;
        int indexPage = space.take(Extent.pagesFor(indexBytes(indexEntries)));
        BitSet placed = new BitSet();
        for (int chunk; (chunk = firstNotIn(placed, map.changed())) >= 0;) {
            while (chunks.size() <= chunk) {
                chunks.add(Extent.NONE);
            }
            deallocate(space, chunks.get(chunk));
            chunks.set(chunk, new Extent(space.take(1), 0, 0, false));
            placed.set(chunk);
        }
        for (int chunk = placed.nextSetBit(0); chunk >= 0; chunk = placed.nextSetBit(chunk + 1)) {
            chunks.set(chunk, writeChunk(map, chunk, chunks.get(chunk).page()));
        }
        map.changed().clear();
        index = writeIndex(indexPage, indexEntries);
        return index;
    }

    private static int firstNotIn(BitSet placed, BitSet changed) {
        int chunk = changed.nextSetBit(0);
        while (chunk >= 0 && placed.get(chunk)) {
            chunk = changed.nextSetBit(chunk + 1);
        }
        return chunk;
    }

    private static void deallocate(PageSpace space, Extent extent) {
        if (!extent.isNone()) {
            space.deallocate(extent.page(), extent.pages());
        }
    }

    private Extent writeChunk(PageMap map, int chunk, int page) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(RunKind.HEADER_BYTES + PageMap.CHUNK_BYTES);
        content.put(RunKind.MAP_CHUNK.code()).position(4).putInt(chunk);
        map.save(chunk, content);
        return pages.write(page, content.flip(), false);
    }

    private Extent writeIndex(int page, int entries) throws IOException {
        if (chunks.size() > entries) {
            throw new IllegalStateException(chunks.size() + " chunks in an index for " + entries);
        }
        ByteBuffer content = ByteBuffer.allocate(indexBytes(entries));
        content.put(RunKind.MAP_INDEX.code()).position(4).putInt(chunks.size());
        chunks.forEach(chunk -> chunk.encode(content));
        return pages.write(page, content.clear(), false);
    }
}
