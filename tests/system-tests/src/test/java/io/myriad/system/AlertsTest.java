package io.myriad.system;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What makes the alerts fire and what does not, as Prometheus' own tool works it out. It comes with Debian's package {@code prometheus}. */
@Tag("peers")
class AlertsTest {
    @TempDir
    private Path directory;

    @Test
    void alertsFireForWhatSomebodyHasToActOn() {
        Path cases = MyriadCommand.checkout().resolve("observability").resolve("alerts.test.yml");
        assertThat(new Program(Path.of("promtool"), directory, Map.of()).run("test", "rules", cases.toString()))
                .contains("SUCCESS");
    }
}
