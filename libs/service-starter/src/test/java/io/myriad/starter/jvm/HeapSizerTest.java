package io.myriad.starter.jvm;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class HeapSizerTest {
    private static final long MEBIBYTE = 1 << 20;

    @ParameterizedTest
    @CsvSource({
            // live, allocated per second, maximum, size: MiB
            "0,       0,    4000,  96",
            "0,       0,    64,    64",
            "1000,    0,    4000,  1200",
            "1000,    5,    4000,  1275",
            "1000,    50,   4000,  1700",
            "1000,    100,  4000,  1700",
            "1000,    200,  4000,  2000",
            "1000,    2000, 4000,  4000",
            "3900,    0,    4000,  4000"})
    void followsLiveObjectsAndTheAllocationRate(long live, long perSecond, long max, long size) {
        assertThat(HeapSizer.size(live * MEBIBYTE, perSecond * MEBIBYTE, max * MEBIBYTE) / MEBIBYTE).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({
            // MiB per second at the last collection of all objects, now; share of the processors
            "0,   0,   0.1, false",
            "0,   10,  0.1, false",
            "400, 101, 0.1, false",
            "400, 99,  0.6, false",
            "400, 99,  0.4, true"})
    void collectsAllObjectsAfterAPeak(double atMajor, double now, double load, boolean collects) {
        assertThat(HeapSizer.isAfterPeak(atMajor, now, load)).isEqualTo(collects);
    }
}
