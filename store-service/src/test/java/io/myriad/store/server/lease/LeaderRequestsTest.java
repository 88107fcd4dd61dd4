package io.myriad.store.server.lease;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.raft.UnusedLog;
import io.myriad.store.server.consensus.LeaderRequests;
import io.myriad.store.server.consensus.LinearizableReads;

import static org.assertj.core.api.Assertions.assertThat;

/** Reads and renewals that wait for a leader that has died. */
final class LeaderRequestsTest {
    private final RequestLog log = new RequestLog();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private long nanos;
    private final LeaderRequests requests = new LeaderRequests(log, 1_000, () -> nanos, later::add);
    private final LinearizableReads reads = new LinearizableReads(log, requests);
    private final List<String> answers = new ArrayList<>();
    private final List<Consumer<byte @Nullable []>> forwarded = new ArrayList<>();

    private void read() {
        reads.await(error -> answers.add(error == null ? "read" : error.text()));
    }

    @Test
    void aNewLeaderIsAskedWhileTheFormerOneIsSilent() {
        read();
        requests.doWork();
        assertThat(log.asked).hasSize(1);
        log.leadership = new ReplicatedLog.Leadership(2, 2, false);
        requests.doWork();
        requests.doWork();
        assertThat(log.asked).hasSize(2);
        log.asked.get(1).accept(null);
        assertThat(answers).containsExactly("read");

        log.asked.get(0).accept(StoreError.TIMEOUT);
        assertThat(later).isEmpty();
        assertThat(answers).containsExactly("read");
    }

    @Test
    void whatTheFormerLeaderSaysInTheEndAddsNoAttempt() {
        read();
        log.leadership = new ReplicatedLog.Leadership(2, 2, false);
        requests.doWork();
        log.asked.get(0).accept(StoreError.TIMEOUT);
        assertThat(later).isEmpty();
        log.asked.get(1).accept(StoreError.TIMEOUT);
        later.remove().run();
        assertThat(log.asked).hasSize(3);
        log.asked.get(2).accept(null);

        assertThat(answers).containsExactly("read");
    }

    @Test
    void aRenewalIsAskedOfTheNextLeaderWhileTheFormerOneIsSilent() {
        renew();
        requests.doWork();
        assertThat(forwarded).hasSize(1);
        log.leadership = new ReplicatedLog.Leadership(2, 2, false);
        requests.doWork();
        assertThat(forwarded).hasSize(2);
        forwarded.get(1).accept(seconds(30));
        assertThat(answers).containsExactly("30");

        forwarded.get(0).accept(seconds(20));
        assertThat(answers).as("is answered once").containsExactly("30");
    }

    @Test
    void aRenewalIsTriedAgainUntilItsTimeIsOver() {
        renew();
        forwarded.get(0).accept(null);
        later.remove().run();
        assertThat(forwarded).hasSize(2);
        assertThat(answers).isEmpty();
        nanos = 1_000;
        forwarded.get(1).accept(new byte[0]);
        assertThat(later).isEmpty();
        assertThat(answers).containsExactly(StoreError.TIMEOUT.text());
    }

    private void renew() {
        new LeaseCalls(log, (kind, body, answer) -> forwarded.add(answer), requests, null).renew(7,
                new LeaseCalls.Callback() {
                    @Override
                    public void done(long seconds) {
                        answers.add(Long.toString(seconds));
                    }

                    @Override
                    public void failed(StoreError error) {
                        answers.add(error.text());
                    }
                });
    }

    private static byte[] seconds(long seconds) {
        return ByteBuffer.allocate(Long.BYTES).putLong(seconds).array();
    }

    /** A log whose leader answers when the test does. */
    private static final class RequestLog extends UnusedLog {
        private final List<Consumer<@Nullable StoreError>> asked = new ArrayList<>();
        private Leadership leadership = new Leadership(1, 1, false);

        @Override
        public void readIndex(Consumer<@Nullable StoreError> callback) {
            asked.add(callback);
        }

        @Override
        public Leadership leadership() {
            return leadership;
        }
    }
}
