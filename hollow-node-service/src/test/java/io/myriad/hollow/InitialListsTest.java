package io.myriad.hollow;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class InitialListsTest {
    private long nanos;
    private final InitialLists lists = new InitialLists(() -> nanos);

    private CompletableFuture<Void> list() {
        CompletableFuture<Void> listed = new CompletableFuture<>();
        lists.add(listed);
        return listed;
    }

    @Test
    void theStartWaitsWhileListsEndAndIgnoresLaterOnes() {
        CompletableFuture<Void> first = list();
        CompletableFuture<Void> second = list();
        nanos += InitialLists.STALL_NANOS - 1;
        first.complete(null);
        nanos += InitialLists.STALL_NANOS - 1;
        assertThat(lists.areOver()).isFalse();

        second.complete(null);
        assertThat(lists.areOver()).isTrue();
        var _ = list();
        assertThat(lists.areOver()).isTrue();
    }

    @Test
    void aListThatNeverEndsDoesNotBlockTheStart() {
        var _ = list();
        nanos += InitialLists.STALL_NANOS;

        assertThat(lists.areOver()).isTrue();
    }
}
