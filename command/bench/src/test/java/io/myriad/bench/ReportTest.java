package io.myriad.bench;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class ReportTest {
    private static final Figure FAST = new Figure("write, p99", 12.5, Figure.Unit.MILLIS, ServiceLevel.WRITE);
    private static final Figure SLOW = new Figure("write, p99", 1_250, Figure.Unit.MILLIS, ServiceLevel.WRITE);
    private static final Figure RATE = Figure.of("writes", 3_000, Figure.Unit.PER_SECOND);

    @Test
    void showsFiguresWithTheirServiceLevels() {
        Report report = Report.of("https://127.0.0.1:6443", Load.FILL, List.of(FAST, RATE));

        assertThat(report.isMet()).isTrue();
        assertThat(report.table()).isEqualTo("""
                LOAD   FIGURE       VALUE     SERVICE LEVEL
                fill   write, p99   13 ms     <= 1 s: met
                fill   writes       3,000/s   -
                """);
    }

    @Test
    void missesALevelWithASlowFigureOrAFailure() {
        assertThat(Report.of("", Load.FILL, List.of(SLOW)).isMet()).isFalse();
        assertThat(Report.of("", Load.FILL, List.of(SLOW)).table()).contains("1,250 ms   <= 1 s: missed");
        assertThat(Report.of("", Load.FILL, List.of(Figure.of("failed", 1, Figure.Unit.FAILURES))).isMet()).isFalse();
    }

    @Test
    void marksAFailureThatHasNoServiceLevel() {
        assertThat(Report.of("", Load.STORM, List.of(Figure.of("failed requests", 1, Figure.Unit.FAILURES))).json())
                .contains("\"met\": false");
    }

    @Test
    void comparesSoThatMoreIsBetter() {
        Report report = new Report("https://127.0.0.1:6443", List.of(new Report.Row(Load.FILL, FAST, List.of(SLOW)),
                new Report.Row(Load.FILL, RATE, List.of(Figure.of("writes", 1_500, Figure.Unit.PER_SECOND)))));

        assertThat(report.table()).isEqualTo("""
                LOAD   FIGURE       MYRIAD    UPSTREAM   RATIO   SERVICE LEVEL
                fill   write, p99   13 ms     1,250 ms   100.0   <= 1 s: met
                fill   writes       3,000/s   1,500/s    2.0     -
                """);
        assertThat(report.json()).contains("\"server\": \"https://127.0.0.1:6443\"", "\"serviceLevelsMet\": true",
                "\"name\": \"write, p99\"", "\"value\": 12.5", "\"unit\": \"ms\"", "\"upstream\": 1250.0",
                "\"ratio\": 100.0", "\"limit\": 1000", "\"met\": true");
    }
}
