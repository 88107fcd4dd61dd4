package io.myriad.starter.jvm;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import com.sun.management.HotSpotDiagnosticMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class MarkingTriggerTest {
    @ParameterizedTest
    @CsvSource({"50,0.5,150", "1000,0.5,1300", "9000,0.5,9250", "1000,1,1200", "1000,0.1,1500", "1000,0,1500"})
    void garbageIsLimitedByLiveObjectsAndByTheRemainingHeap(long live, double garbageShare, long threshold) {
        assertThat(MarkingTrigger.threshold(live, garbageShare, 100, 10_000)).isEqualTo(threshold);
    }

    @ParameterizedTest
    @CsvSource({"1000,1400,1400,0", "1000,1400,1100,0.75", "1000,1400,900,1", "1000,1000,1000,1"})
    void theShareOfGarbageIsWhatMarkingFreedOfTheGrowth(long before, long marked, long live, double share) {
        assertThat(MarkingTrigger.garbageShare(before, marked, live)).isEqualTo(share);
    }

    @Test
    void markingLeavesRoomForTheYoungGeneration(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process jvm = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseG1GC", "-XX:+ExplicitGCInvokesConcurrent", "-XX:MinHeapFreeRatio=5", "-XX:MaxHeapFreeRatio=30",
                "-Xms16m", "-Xmx1g", "-cp", System.getProperty("java.class.path"), Marking.class.getName())
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(jvm.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(Files.readAllLines(output)).map(Integer::valueOf).satisfiesExactly(
                grown -> assertThat(grown).isBetween(190, 300), shrunk -> assertThat(shrunk).isBetween(45, 80));
    }

    /** Prints the free mebibytes after asking for 200, and then for 50. */
    static final class Marking {
        private static final byte[] LIVE = new byte[100 << 20];

        private Marking() {}

        static void main() {
            for (long free : new long[]{200, 50}) {
                MarkingTrigger.mark(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class), free << 20,
                        LIVE.length);
                System.out.println(Runtime.getRuntime().freeMemory() >> 20);
            }
        }
    }
}
