package io.myriad.bench.load;

import java.net.URI;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.bench.Figure;
import io.myriad.bench.Settings;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class IdleLoadTest {
    private static final String SERVER = "https://127.0.0.1:1";
    private static final String THIS_PROCESS = SERVER + " " + ProcessHandle.current().pid() + " apiserver\n";

    private static List<Figure> measure(String processes) throws InterruptedException {
        return IdleLoad.measure(URI.create(SERVER),
                Settings.parse(List.of("IDLE", "duration=1ms", "processes=" + processes)));
    }

    @Test
    void measuresEachProcess() throws InterruptedException {
        long parent = ProcessHandle.current().parent().orElseThrow().pid();

        assertThat(measure(THIS_PROCESS + SERVER + " " + parent + " store\n")).extracting(Figure::name).contains(
                "processor time per second, all processes", "processor time per second, apiserver",
                "memory, all processes", "memory, apiserver", "memory, store");
    }

    @Test
    void reportsNoUsageIfAProcessHasExited() throws InterruptedException {
        assertThat(measure(THIS_PROCESS + SERVER + " " + Integer.MAX_VALUE + " store\n"))
                .containsExactly(Figure.of("processes that exited", 1, Figure.Unit.FAILURES));
    }

    @Test
    void rejectsAClusterWhoseProcessesAreUnknown() {
        assertThatThrownBy(() -> measure("")).isInstanceOf(UserError.class)
                .hasMessageContaining("is not a running Myriad cluster of this machine");
    }
}
