package io.myriad.cli.inspect;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class LogsCommandTest {
    @Test
    void filtersTheLogByService() {
        LogsCommand.ServiceFilter filter = new LogsCommand.ServiceFilter("store");

        assertThat(Stream
                .of("2026-11-24T10:00:00.000Z INFO  store        Raft: a",
                        "2026-11-24T10:00:00.000Z ERROR apiserver    X: b", "\tat b",
                        "2026-11-24T10:00:00.000Z ERROR store        X: c", "\tat c",
                        "2026-11-24T10:00:00Z ERROR supervisor   all-in-one ended")
                .filter(filter)
                .map(line -> line.substring(line.length() - 1))).containsExactly("a", "c", "c", "d");
    }
}
