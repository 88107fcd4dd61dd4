package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;

import com.google.common.util.concurrent.Futures;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WriteGroupsTest {
    private long backlog = WriteGroups.MIN_BACKLOG;
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>();
    private final WriteGroups groups = new WriteGroups(() -> backlog, timers::add);

    private Future<Boolean> write(int number) {
        return groups.submit(() -> Futures.immediateFuture(sent.add(number)));
    }

    @Test
    void aGroupIsSentWhenNoRequestWaitsForAProcessor() {
        assertThat(write(1)).isNotDone();
        backlog = 0;
        assertThat(write(2)).isDone();
        assertThat(write(3)).isDone();
        timers.forEach(Runnable::run);
        assertThat(sent).containsExactly(1, 2, 3);
    }

    @Test
    void sizeAndDelayAreLimited() {
        for (int i = 1; i <= WriteGroups.MAX_GROUP_SIZE + 1; i++) {
            assertThat(write(i).isDone()).isEqualTo(i == WriteGroups.MAX_GROUP_SIZE);
        }
        timers.getFirst().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE);
        timers.getLast().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE + 1);
    }

    @Test
    void aCancelledWriteIsNotSent() {
        write(1).cancel(true);
        timers.forEach(Runnable::run);
        assertThat(sent).isEmpty();
    }
}
