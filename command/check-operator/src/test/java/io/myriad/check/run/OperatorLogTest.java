package io.myriad.check.run;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.myriad.check.model.LogLine;

import static org.assertj.core.api.Assertions.assertThat;

class OperatorLogTest {
    @Test
    void aBurstIsKeptAndAFloodIsMarked() {
        OperatorLog log = new OperatorLog();

        IntStream.range(0, 2 * OperatorLog.MAX_BURST_LINES).forEach(_ -> log.add(new LogLine(0, "frame")));
        log.add(new LogLine(1000, "later"));

        assertThat(log.lines()).map(LogLine::text).hasSize(OperatorLog.MAX_BURST_LINES + 2)
                .endsWith("frame", "[further lines of this second were dropped]", "later");
    }
}
