package io.myriad.control.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ConcurrencyLimitTest {
    private static final int MAX = 8;

    private final AtomicLong now = new AtomicLong();
    private final ConcurrencyLimit limit = new ConcurrencyLimit(MAX, Runnable::run, now::get);
    private final List<String> sent = new ArrayList<>();
    private final List<CompletableFuture<RawResponse>> underWay = new ArrayList<>();

    /** A request whose answer comes from {@link #answer}. */
    private class Sent implements ConcurrencyLimit.Request {
        private final String name;

        Sent(String name) {
            this.name = name;
        }

        @Override
        public CompletableFuture<RawResponse> send() {
            CompletableFuture<RawResponse> answer = new CompletableFuture<>();
            sent.add(name);
            underWay.add(answer);
            return answer;
        }

        @Override
        public void answered(@Nullable RawResponse answer, @Nullable Throwable error) {}
    }

    private void submit(boolean again, String name) {
        limit.submit(new Sent(name), again);
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            submit(false, "new");
        }
    }

    /** All that are under way now get this answer, a little later. */
    private void answer(int status) {
        now.incrementAndGet();
        List<CompletableFuture<RawResponse>> all = List.copyOf(underWay);
        underWay.clear();
        all.forEach(one -> one.complete(new RawResponse(status, "", -1, "", new byte[0])));
    }

    @Test
    void whatIsOverTheLimitWaitsAndRetriesComeFirst() {
        submit(MAX);
        submit(false, "first");
        submit(false, "second");
        submit(true, "retry");
        assertThat(sent).hasSize(MAX);
        assertThat(limit.waiting()).isEqualTo(3);

        answer(200);
        assertThat(sent.subList(MAX, MAX + 3)).containsExactly("retry", "first", "second");
        assertThat(limit.waiting()).isZero();
    }

    /** Requests that were sent together are rejected together, which says only once that they were too many. */
    @Test
    void aRoundOfRejectionsHalvesIt() {
        submit(MAX);
        answer(429);
        assertThat(limit.limit()).isEqualTo(MAX / 2);
        submit(MAX);
        assertThat(underWay).hasSize(MAX / 2);
        answer(429);
        assertThat(limit.limit()).isEqualTo(MAX / 4);
    }

    @Test
    void growsByOneWithEachRoundOfAnswersUpToItsMaximum() {
        submit(MAX);
        answer(429);
        submit(MAX / 2);
        answer(200);
        answer(200);
        submit(MAX / 2 + 1);
        answer(200);
        assertThat(limit.limit()).isBetween(MAX / 2 + 1, MAX / 2 + 2);
        for (int i = 0; i < MAX * MAX; i++) {
            submit(1);
            answer(200);
        }
        assertThat(limit.limit()).isEqualTo(MAX);
    }

    @Test
    void somethingIsAlwaysSent() {
        for (int i = 0; i < MAX; i++) {
            submit(MAX);
            answer(429);
        }
        assertThat(limit.limit()).isOne();
        assertThat(underWay).hasSize(1);
    }

    @Test
    void whoHasGivenUpKeepsNobodyWaiting() {
        submit(MAX);
        for (int i = 0; i < 20; i++) {
            limit.submit(new Sent("given up") {
                @Override
                public @Nullable CompletableFuture<RawResponse> send() {
                    return null;
                }
            }, false);
        }
        submit(false, "last");
        answer(200);
        assertThat(sent).last().isEqualTo("last");
    }

    /** Who takes an answer may wait for another one, even if the first was there at once. */
    @Test
    void anAnswerIsTakenWhenItsPlaceIsFree() {
        submit(MAX - 1);
        limit.submit(new Sent("quick") {
            @Override
            public CompletableFuture<RawResponse> send() {
                return CompletableFuture.completedFuture(new RawResponse(200, "", -1, "", new byte[0]));
            }

            @Override
            public void answered(@Nullable RawResponse answer, @Nullable Throwable error) {
                submit(false, "next");
            }
        }, false);
        assertThat(sent).last().isEqualTo("next");
    }

    @Test
    void whenTheClientIsClosedAllGo() {
        submit(2 * MAX);
        limit.close();
        submit(1);
        assertThat(sent).hasSize(2 * MAX + 1);
    }
}
