package io.myriad.apiserver.http.encoding;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Random;
import java.util.zip.GZIPInputStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class GzipTest {
    private static final int BYTES = 6 << 20;

    private static byte[] archive() {
        byte[] bytes = new byte[BYTES / 4 * 3];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encode(bytes);
    }

    private static byte[] text() {
        return "{\"name\":\"a\"},".repeat(BYTES / 13).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] compressed(byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.write(part);
        }
        byte[] compressed = Gzip.compress(all.toByteArray());
        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed)).readAllBytes())
                .isEqualTo(all.toByteArray());
        return compressed;
    }

    @Test
    void spendsNoTimeOnWhatHardlyGetsSmaller() throws IOException {
        assertThat(compressed(archive()).length).isBetween(BYTES / 100 * 95, BYTES / 100 * 101);
    }

    @Test
    void compressesTheRest() throws IOException {
        assertThat(compressed(text()).length).isLessThan(BYTES / 50);
        assertThat(compressed(text(), archive(), text(), text()).length).as("it tries again after some time")
                .isLessThan(BYTES / 10 * 17);
    }
}
