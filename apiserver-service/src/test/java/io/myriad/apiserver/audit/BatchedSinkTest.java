package io.myriad.apiserver.audit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BatchedSinkTest {
    @Test
    void anErrorOfTheBackendLosesOneBatch() throws Exception {
        CompletableFuture<byte[]> written = new CompletableFuture<>();
        try (BatchedSink sink = new BatchedSink(new BatchedSink.Settings(10, 1, Duration.ofMillis(1), 0, 0),
                new AuditSink() {
                    @Override
                    public void write(List<byte[]> events) {
                        if (events.getFirst().length == 0) {
                            throw new StackOverflowError("a defect");
                        }
                        written.complete(events.getFirst());
                    }

                    @Override
                    public void close() {}
                })) {
            sink.write(List.of(new byte[0], new byte[]{1}));

            assertThat(written).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(new byte[]{1});
        }
    }
}
