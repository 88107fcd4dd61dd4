package io.myriad.hollow;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CallGateTest {
    private record Heavy(int weight) implements CallGate.Weighted {
        @Override
        public CompletableFuture<?> get() {
            return new CompletableFuture<>();
        }
    }

    @Test
    void theQueueIsLimitedByWeight() {
        CallGate gate = new CallGate(1, 100);
        for (int i = 0; i < 5; i++) {
            gate.call(false, new Heavy(30));
        }
        assertThat(gate.waiting()).isEqualTo(3);
        assertThat(gate.dropped()).isEqualTo(1);

        gate.call(true, new Heavy(60));

        assertThat(gate.waiting()).isEqualTo(2);
        assertThat(gate.dropped()).isEqualTo(3);
    }

    @Test
    void aBacklogOfOneNamespaceDoesNotDelayAnother() {
        CallGate gate = new CallGate(1, 0);
        List<String> started = new ArrayList<>();
        CompletableFuture<String> first = new CompletableFuture<>();
        gate.call("busy", () -> first);
        for (int i = 0; i <= 100; i++) {
            String namespace = i < 100 ? "busy" : "other";
            gate.call(namespace, () -> CompletableFuture.completedFuture(started.add(namespace)));
        }
        assertThat(gate.waiting()).isEqualTo(101);
        first.complete("done");
        assertThat(started).hasSize(101);
        assertThat(started.indexOf("other")).isLessThan(2);
    }

    @Test
    void letsOnlySoManyCallsThroughAtATime() {
        CallGate gate = new CallGate(2, 3);
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            gate.call(() -> {
                CompletableFuture<String> call = new CompletableFuture<>();
                calls.add(call);
                return call;
            });
        }
        assertThat(calls).hasSize(2);
        assertThat(gate.waiting()).isEqualTo(3);
        assertThat(gate.dropped()).isOne();
        calls.get(1).complete("done");
        calls.get(0).completeExceptionally(new IllegalStateException("failed"));
        assertThat(calls).hasSize(4);
        List.copyOf(calls).forEach(call -> call.complete("done"));
        assertThat(calls).hasSize(5);
        calls.getLast().complete("done");
        assertThat(gate.calls()).isZero();
    }

    @Test
    void siblingsHaveTheirOwnLimitsAndCommonFigures() {
        CallGate all = new CallGate(1, 0);
        CompletableFuture<Void> response = new CompletableFuture<>();
        for (CallGate sibling : List.of(all.sibling(1, 1), all.sibling(1, 1))) {
            for (int i = 0; i < 3; i++) {
                sibling.call(() -> response);
            }
        }
        assertThat(List.of(all.calls(), all.waiting(), (int) all.dropped())).containsExactly(2, 2, 2);

        response.complete(null);
        assertThat(List.of(all.calls(), all.waiting())).containsExactly(0, 0);
    }

    @Test
    void callsThatThrowOrCompleteAtOnceLetTheNextOnesStart() {
        CallGate single = new CallGate(1, Integer.MAX_VALUE);
        CompletableFuture<Void> first = new CompletableFuture<>();
        single.call(() -> first);
        single.call(() -> {
            throw new StackOverflowError("on purpose");
        });
        for (int i = 0; i < 100_000; i++) {
            single.call(() -> CompletableFuture.completedFuture(null));
        }
        first.complete(null);
        assertThat(single.waiting()).isZero();
        assertThat(single.calls()).isZero();
    }
}
