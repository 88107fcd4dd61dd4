package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A file in the file system as the disk under a page file. */
final class FileDiskTest {
    private static final int BYTES = (9 << 20) + 5;

    @TempDir
    Path directory = Path.of("");

    /** Others get the disk between the pieces, unless it is urgent; what arrives is the same. */
    @Test
    void restsUnlessItIsUrgent() throws IOException {
        byte[] content = new byte[BYTES];
        new Random(3).nextBytes(content);
        try (FileDisk disk = FileDisk.open(directory.resolve("pages"), PageFile::format)) {
            disk.write(ByteBuffer.wrap(content), 7);
            long rested = disk.restedNanos();
            assertThat(rested).isPositive();
            disk.unthrottle(true);
            disk.write(ByteBuffer.wrap(content), 7L + BYTES);
            disk.force();
            assertThat(disk.restedNanos()).isEqualTo(rested);
            for (long offset : new long[]{7, 7L + BYTES}) {
                ByteBuffer read = ByteBuffer.allocate(BYTES);
                disk.read(read, offset);
                assertThat(read.array()).isEqualTo(content);
            }
            disk.unthrottle(false);
            disk.truncate(4096);
            assertThat(disk.size()).isEqualTo(4096);
        }
    }
}
