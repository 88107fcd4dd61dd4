package io.myriad.control.queue;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class SheddingQueueTest {
    private final SheddingQueue<String> queue = new SheddingQueue<>(3, _ -> 1);

    private List<String> drainAfter(String... elements) {
        for (String element : elements) {
            queue.add(element, element.startsWith("warning"));
        }
        return Stream.generate(queue::poll).takeWhile(Objects::nonNull).toList();
    }

    @Test
    void theOldestOrdinaryElementsGiveWay() {
        assertThat(drainAfter("warning-1", "1", "2", "3", "4")).containsExactly("warning-1", "3", "4");
    }

    @Test
    void importantElementsGiveWayOnlyToNewerImportantOnes() {
        assertThat(drainAfter("warning-1", "warning-2", "warning-3", "1", "warning-4")).containsExactly("warning-2",
                "warning-3", "warning-4");
    }
}
