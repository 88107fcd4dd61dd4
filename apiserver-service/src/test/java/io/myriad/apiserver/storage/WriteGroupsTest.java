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
        groups.add(1);
        assertThat(sent).isEmpty();
        backlog = 0;
        groups.add(2);
        groups.add(3);
        assertThat(sent).containsExactly(1, 2, 3);
        timers.forEach(Runnable::run);
        assertThat(sent).containsExactly(1, 2, 3);
    }

    @Test
    void sizeAndDelayAreLimited() {
        for (int i = 1; i <= WriteGroups.MAX_GROUP_SIZE + 1; i++) {
            groups.add(i);
            assertThat(sent.isEmpty()).isEqualTo(i < WriteGroups.MAX_GROUP_SIZE);
        }
        timers.getFirst().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE);
        timers.getLast().run();
        assertThat(sent).hasSize(WriteGroups.MAX_GROUP_SIZE + 1);
    }
}
