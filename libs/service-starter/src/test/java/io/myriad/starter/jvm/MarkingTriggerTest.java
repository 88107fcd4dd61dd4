package io.myriad.starter.jvm;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class MarkingTriggerTest {
    @ParameterizedTest
    @CsvSource({"50,150", "1000,1300", "9000,9250"})
    void garbageIsLimitedByLiveObjectsAndByTheRemainingHeap(long live, long threshold) {
        assertThat(MarkingTrigger.threshold(live, 100, 10_000)).isEqualTo(threshold);
    }
}
