package io.myriad.apiserver.http.call;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.StatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(30)
class RequestDeadlinesTest {
    @Test
    void whatTakesTooLongIsInterruptedAndLeavesNoTrace() {
        try (RequestDeadlines deadlines = new RequestDeadlines(Duration.ofMillis(50));
                RequestDeadlines.Deadline running = deadlines.begin("")) {
            assertThatThrownBy(() -> new CountDownLatch(1).await(20, TimeUnit.SECONDS))
                    .isInstanceOf(InterruptedException.class);
            assertThat(running.isExpired()).isTrue();
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void clientsMayHaveLessPatience() {
        try (RequestDeadlines deadlines = new RequestDeadlines(Duration.ofMinutes(1))) {
            try (RequestDeadlines.Deadline running = deadlines.begin("10ms")) {
                assertThatThrownBy(() -> new CountDownLatch(1).await(20, TimeUnit.SECONDS))
                        .isInstanceOf(InterruptedException.class);
                assertThat(running.isExpired()).isTrue();
            }
            assertThatThrownBy(() -> deadlines.begin("5")).isInstanceOf(StatusException.class)
                    .hasMessage("invalid timeout specified in the request URL - time: missing unit in duration \"5\"");
        }
    }
}
