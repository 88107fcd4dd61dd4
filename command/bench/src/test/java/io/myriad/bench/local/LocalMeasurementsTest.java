package io.myriad.bench.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

final class LocalMeasurementsTest {
    @Test
    void droppedEventsAreUnknownWithoutTheirMetrics() {
        assertThat(LocalCluster.droppedEvents("events_written_total{component=\"a\"} 7.0\n")).isEmpty();
        assertThat(LocalCluster.droppedEvents("""
                events_dropped_total{component="a"} 1.0
                events_dropped_total{component="b"} 2.0
                hollow_events_dropped_total 1.0E6
                """)).hasValue(1_000_003);
    }

    private static void writeLog(Path file, int written, int length) throws IOException {
        byte[] content = new byte[length];
        Arrays.fill(content, 0, written, (byte) 1);
        Files.write(file, content);
    }

    @Test
    void theLogCountsWithoutItsZerosAndWithItsDeletedFiles(@TempDir Path directory) throws IOException {
        StoreFiles files = new StoreFiles(directory);
        writeLog(directory.resolve("1.log"), 100, 4_096);
        writeLog(directory.resolve("state.pages"), 50, 50);
        assertThat(files.logBytes()).isEqualTo(100);
        assertThat(files.bytes()).isEqualTo(4_146);

        Files.delete(directory.resolve("1.log"));
        writeLog(directory.resolve("2.log"), 30, 1_000);
        assertThat(files.logBytes()).isEqualTo(130);
        assertThat(files.bytes()).isEqualTo(1_050);
        assertThat(files.peakBytes()).isEqualTo(4_146);
    }

    @Test
    void aHandoverIsDividedByTheVersionAtWhichAnotherLeaderHoldsTheLease() {
        HandoverJournal journal = new HandoverJournal("old");
        journal.write("a", 10, 1_000);
        journal.lease(11, "old");
        journal.lease(12, "");
        journal.write("b", 13, 2_000);
        journal.write("c", 21, 7_000);
        assertThat(journal.gapNanos()).isEmpty();

        journal.write("a", 22, 7_500);
        journal.lease(20, "new");
        journal.lease(30, "new");
        assertThat(journal.gapNanos()).hasValue(5_000);
    }
}
