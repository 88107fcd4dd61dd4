package io.myriad.apiserver.admission.webhook;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class RenewalBreakerTest {
    private long now;
    private final RenewalBreaker breaker = new RenewalBreaker(() -> now);

    private void fail(int times) {
        IntStream.range(0, times).forEach(_ -> breaker.failed("dead"));
    }

    @Test
    void failuresBetweenSuccessesSkipNoCall() {
        fail(RenewalBreaker.MAX_FAILURES_IN_A_ROW - 1);
        breaker.succeeded("dead");
        fail(RenewalBreaker.MAX_FAILURES_IN_A_ROW - 1);
        assertThat(breaker.allowsCall("dead")).isTrue();
    }

    @Test
    void aDeadWebhookGetsOneCallPerIntervalUntilItResponds() {
        fail(RenewalBreaker.MAX_FAILURES_IN_A_ROW);
        assertThat(breaker.allowsCall("dead")).isFalse();
        assertThat(breaker.allowsCall("other")).isTrue();

        now += RenewalBreaker.PROBE_INTERVAL_NANOS;
        fail(100);
        assertThat(breaker.allowsCall("dead")).isTrue();
        assertThat(breaker.allowsCall("dead")).isFalse();

        breaker.succeeded("dead");
        assertThat(breaker.allowsCall("dead")).isTrue();
        assertThat(breaker.allowsCall("dead")).isTrue();
    }
}
