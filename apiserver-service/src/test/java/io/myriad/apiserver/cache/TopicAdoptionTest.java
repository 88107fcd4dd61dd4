package io.myriad.apiserver.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

final class TopicAdoptionTest {
    @Test
    @Timeout(60)
    void theWriterAdoptsEveryTopicThatIsSubscribedWhileItRuns() {
        Topics topics = new Topics(null, null);
        CompletableFuture<List<Topic>> subscribed = CompletableFuture.supplyAsync(() -> IntStream.range(0, 100_000)
                .mapToObj(node -> topics.subscribe(null, new Topic.Key(Topic.Attribute.FIELD, "node-" + node)))
                .toList());
        while (!subscribed.isDone()) {
            topics.begin(1);
        }
        topics.begin(1);

        // The log of an adopted topic is complete, so it knows that no event follows.
        assertThat(subscribed.join().stream().filter(topic -> topic.next(0) != Long.MAX_VALUE).count()).isZero();
    }
}
