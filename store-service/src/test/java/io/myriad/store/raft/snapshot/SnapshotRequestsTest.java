package io.myriad.store.raft.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class SnapshotRequestsTest {
    private final Queue<Runnable> writing = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private final SnapshotRequests requests = new SnapshotRequests(writing::add);

    @Test
    void whatIsAskedForMeanwhileGetsTheNextSnapshot() {
        requests.add(() -> done.add("a"));
        requests.add(() -> done.add("b"));
        requests.add(() -> done.add("c"));
        assertThat(writing).as("one at a time").hasSize(1);
        writing.remove().run();
        assertThat(done).containsExactly("a");
        assertThat(writing).as("shared").hasSize(1);
        writing.remove().run();
        assertThat(done).containsExactly("a", "b", "c");
        assertThat(writing).isEmpty();
        requests.add(() -> done.add("d"));
        writing.remove().run();
        assertThat(done).endsWith("d");
    }

    @Test
    void aRequestFromTheEndOfAnotherGetsASnapshotOfItsOwn() {
        requests.add(() -> requests.add(() -> done.add("second")));
        writing.remove().run();
        assertThat(done).isEmpty();
        writing.remove().run();
        assertThat(done).containsExactly("second");
        assertThat(writing).isEmpty();
    }
}
