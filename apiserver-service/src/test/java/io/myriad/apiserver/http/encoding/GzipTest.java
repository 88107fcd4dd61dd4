package io.myriad.apiserver.http.encoding;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.stream.IntStream;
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

    /** Mixes runs, repetitions at all distances, and literals whose frequencies need the longest codes. */
    @Test
    void inflatesToItsInput() throws IOException {
        long seed = Long.getLong("myriad.seed", System.nanoTime());
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            byte[] data = new byte[random.nextInt(1 << random.nextInt(20))];
            for (int at = 0; at < data.length;) {
                int distance = at == 0 || random.nextInt(3) == 0
                        ? 0
                        : 1 + random.nextInt(Math.min(at, 2 << random.nextInt(16)));
                boolean skewed = random.nextBoolean();
                for (int end = Math.min(data.length,
                        at + 1 + random.nextInt(1 << random.nextInt(13))); at < end; at++) {
                    data[at] = distance > 0
                            ? data[at - distance]
                            : (byte) (skewed
                                    ? Long.numberOfTrailingZeros(random.nextLong())
                                    : random.nextInt(round + 1));
                }
            }
            assertThat(new GZIPInputStream(new ByteArrayInputStream(Gzip.compress(data))).readAllBytes())
                    .as("seed %d", seed).isEqualTo(data);
        }
    }

    @Test
    void codesStayWithinTheLengthLimit() {
        int[] fibonacci = new int[30];
        Arrays.setAll(fibonacci, i -> i < 2 ? 1 : fibonacci[i - 1] + fibonacci[i - 2]);
        HuffmanCode code = new HuffmanCode(fibonacci);

        assertThat(IntStream.range(0, code.size()).map(code::length)).allMatch(length -> length >= 1 && length <= 15);
        assertThat(IntStream.range(0, code.size()).map(symbol -> 1 << (15 - code.length(symbol))).sum())
                .as("the code is complete").isEqualTo(1 << 15);
    }

    @Test
    void compressesTheRest() throws IOException {
        assertThat(compressed(text()).length).isLessThan(BYTES / 50);
        assertThat(compressed(text(), archive(), text(), text()).length)
                .isLessThan(BYTES / 10 * 17);
    }
}
