package io.myriad.store.page;

import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReadAheadTest {
    @Test
    void readsALargeFileOnceFromStartToEnd() throws Exception {
        ReadOnlyDisk disk = new ReadOnlyDisk(ReadAhead.MIN_FILE_BYTES);
        try (ReadAhead _ = new ReadAhead(disk)) {
            assertThat(disk.endReached.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(disk.position).isEqualTo(disk.size());
    }

    @Test
    void leavesASmallFileAlone() throws Exception {
        ReadOnlyDisk disk = new ReadOnlyDisk(ReadAhead.MIN_FILE_BYTES - 1);
        new ReadAhead(disk).close();
        assertThat(disk.position).isZero();
    }

    private static final class ReadOnlyDisk implements PageDisk {
        private final CountDownLatch endReached = new CountDownLatch(1);
        private final long size;
        private long position;

        ReadOnlyDisk(long size) {
            this.size = size;
        }

        @Override
        public String name() {
            return "test";
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void read(ByteBuffer target, long offset) {
            assertThat(offset).isEqualTo(position);
            position += target.remaining();
            if (position >= size) {
                endReached.countDown();
            }
        }

        @Override
        public void write(ByteBuffer source, long offset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void truncate(long newSize) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }
}
