package io.myriad.store.page;

import java.io.IOException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

final class MapPagesTest {
    /** Room for the page map, since extending the file would discard the extra chunk. */
    private static final int GAP_PAGES = 8;

    /** Version 0.5.0 wrote such a map when defragmentation moved a chunk that a truncated file no longer needed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aChunkForPagesBeyondTheFileIsLoadedAndThenDropped(int chunk) throws IOException {
        Pages pages = new Pages(new SimulatedDisk(new byte[0]));
        MapPages written = new MapPages(pages);
        PageMap map = written.load(meta(Extent.NONE, MetaPage.PAGES));
        map.resize((chunk + 1) * PageMap.CHUNK_PAGES);
        PageSpace space = new PageSpace(map);
        int gap = space.take(GAP_PAGES);
        space.take(1);
        space.deallocate(gap, GAP_PAGES);
        map.changed().set(chunk);
        Extent index = written.save(space);
        assertThat(written.chunk(chunk)).isNotEqualTo(Extent.NONE);
        pages.flush();

        MapPages read = new MapPages(pages);
        PageSpace loaded = new PageSpace(read.load(meta(index, space.pages())));
        assertThat(loaded.map().usedPages()).isEqualTo(map.usedPages());

        read.save(loaded);
        assertThat(read.chunk(chunk)).isEqualTo(Extent.NONE);
        assertThat(loaded.map().usedPages()).isEqualTo(map.usedPages() - 1);
    }

    private static MetaPage meta(Extent mapIndex, int pages) {
        return new MetaPage(1, 0, 0, Extent.NONE, mapIndex, pages);
    }
}
