package io.myriad.scheduler;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.flags.InvalidFlagException;
import io.myriad.testing.PinnedFlags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SchedulerOptionsTest {
    @Test
    void flagsMeanWhatTheyAlwaysMeant() throws IOException {
        PinnedFlags.verify(SchedulerOptionsTest.class, TestOptions::parse);
    }

    @Test
    void takesBothWaysToWriteAFlag() {
        SchedulerOptions options = TestOptions.parse("--kubeconfig", "/k", "--secure-port=0",
                "--servers=https://a:1,https://b:2", "--leader-elect=false", "--scheduler-name=x");
        assertThat(options.api().kubeconfig()).isEqualTo(Path.of("/k"));
        assertThat(options.serving().port()).isZero();
        assertThat(options.api().servers()).containsExactly(URI.create("https://a:1"), URI.create("https://b:2"));
        assertThat(options.election().enabled()).isFalse();
        assertThat(TestOptions.parse("--leader-elect").election().enabled()).isTrue();
        assertThat(TestOptions.parse("--leader-elect-lease-duration=20s").election().leaseDuration())
                .hasSeconds(20);
    }

    @ParameterizedTest
    @CsvSource({"--nonsense=1,--nonsense", "--secure-port=x,--secure-port", "--secure-port=70000,--secure-port",
            "--servers=ftp://a,--servers", "--leader-elect-renew-deadline=soon,--leader-elect-renew-deadline",
            "--leader-elect-lease-duration=5s,--leader-elect-lease-duration",
            "--tls-cert-file=a,--tls-private-key-file"})
    void namesTheFlagThatIsWrong(String flag, String named) {
        assertThatThrownBy(() -> TestOptions.parse(flag))
                .isInstanceOf(InvalidFlagException.class).hasMessageContaining(named)
                .message().doesNotContain("\n");
    }
}
