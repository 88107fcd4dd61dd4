package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WriteGroupsTest {
    private long backlog = WriteGroups.MIN_BACKLOG;
    private final List<Runnable> timers = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>();
    private final WriteGroups<Integer> groups = new WriteGroups<>(() -> backlog, timers::add, sent::addAll);

    @Test
    void aGroupIsSentWhenNoRequestWaitsForAProcessor() {
        groups.add(1, WriteGroups.Kind.ORDINARY);
        assertThat(sent).isEmpty();
        backlog = 0;
        groups.add(2, WriteGroups.Kind.ORDINARY);
        groups.add(3, WriteGroups.Kind.ORDINARY);
        assertThat(sent).containsExactly(1, 2, 3);
        timers.forEach(Runnable::run);
        assertThat(sent).containsExactly(1, 2, 3);
    }

    @Test
    void sizeAndDelayAreLimited() {
        for (int i = 1; i <= WriteGroups.MAX_GROUP_SIZE + 1; i++) {
            groups.add(i, WriteGroups.Kind.ORDINARY);
            assertThat(sent.isEmpty()).isEqualTo(i < WriteGroups.MAX_GROUP_SIZE);
        }
        timers.getFirst().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE);
        timers.getLast().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE + 1);
    }

    @Test
    void aBurstOfHeartbeatsFormsOneGroupForALimitedTime() {
        for (int i = 0; i < 250; i++) {
            groups.add(i, WriteGroups.Kind.HEARTBEAT);
        }
        for (int i = 0; i < WriteGroups.MAX_DELAYS; i++) {
            assertThat(sent).isEmpty();
            timers.get(i).run();
        }
        assertThat(sent).hasSize(250);
    }

    @Test
    void anUrgentWriteDoesNotWait() {
        groups.add(1, WriteGroups.Kind.HEARTBEAT);
        groups.add(2, WriteGroups.Kind.URGENT);
        assertThat(sent).containsExactly(1, 2);
    }
}
