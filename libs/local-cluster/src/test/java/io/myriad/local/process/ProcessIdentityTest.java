package io.myriad.local.process;

import java.io.IOException;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** When a process counts as ended, and what the tools of macOS say about it. */
final class ProcessIdentityTest {

    @Test
    void aSleepingProcessHasNotEnded() {
        assertThat(ProcessIdentity.hasExited(stat('S', 31))).isFalse();
    }

    @Test
    void aZombieThatIsTheLastThreadHasEnded() {
        assertThat(ProcessIdentity.hasExited(stat('Z', 1))).isTrue();
        assertThat(ProcessIdentity.hasExited(stat('X', 1))).isTrue();
    }

    @Test
    void whatItsOtherThreadsStillHoldIsNotFreeYet() {
        assertThat(ProcessIdentity.hasExited(stat('Z', 2))).isFalse();
    }

    @Test
    void parsesTheOutputOfLsofAndPs() throws IOException {
        assertThat(ProcessIdentity.fileIn("p77\nfcwd\nn/Users/a\\x20b/c++ 100%")).hasToString("/Users/a b/c++ 100%");
        assertThat(ProcessIdentity.timeIn("61:02.50")).isEqualTo(Duration.parse("PT1H1M2.5S"));
    }

    /** Fields as proc_pid_stat(5) names them; the command's name is meant to confuse. */
    private static String stat(char state, int threads) {
        return "77 (a (b) Z 1) " + state + " 1 77 77 0 -1 4194560 1 0 0 0 5 2 0 0 20 0 " + threads
                + " 0 4711 0 0 18446744073709551615";
    }
}
