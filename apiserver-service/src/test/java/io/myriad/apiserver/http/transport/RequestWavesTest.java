package io.myriad.apiserver.http.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class RequestWavesTest {
    private final BlockingQueue<Runnable> scheduler = new LinkedBlockingQueue<>();
    private final AtomicLong backlog = new AtomicLong(RequestWaves.WAVE_SIZE);
    private final List<Integer> served = new ArrayList<>();

    private void submit(int requests, Duration maxPause) {
        RequestWaves waves = new RequestWaves(scheduler::add, task -> Thread.ofPlatform().daemon().start(task),
                backlog::get, maxPause);
        IntStream.range(0, requests).forEach(i -> waves.execute(() -> served.add(i)));
    }

    @Test
    void aFloodWaitsForRunnableThreadsAndStartsOneWaveAtATime() throws InterruptedException {
        submit(1_000, Duration.ofHours(1));
        assertThat(scheduler).isEmpty();

        backlog.set(0);
        for (int i = 0; i < 1_000; i++) {
            assertThat(scheduler).hasSizeLessThanOrEqualTo(RequestWaves.WAVE_SIZE);
            scheduler.take().run();
        }
        assertThat(served).hasSize(1_000).isSorted();
    }

    @Test
    void aBacklogThatNeverDrainsDoesNotStarveRequests() throws InterruptedException {
        submit(1, Duration.ofMillis(1));
        scheduler.take().run();

        assertThat(served).containsExactly(0);
    }
}
