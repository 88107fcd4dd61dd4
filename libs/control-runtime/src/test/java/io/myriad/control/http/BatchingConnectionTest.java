package io.myriad.control.http;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;

import static org.assertj.core.api.Assertions.assertThat;

class BatchingConnectionTest {
    private static final String PODS = "/api/v1/namespaces/a/pods/";

    private record Sent(HttpRequest request, HttpReceiver receiver, AtomicBoolean cancelled) {
        void respond(int status, Map<String, String> headers) {
            receiver.head(status, headers::get);
            receiver.end();
        }

        void results(BatchedResult... results) {
            receiver.head(200, Map.of("content-type", Batch.MEDIA_TYPE)::get);
            receiver.piece(BatchedResult.encode(List.of(results)));
        }

        List<String> names() {
            return BatchedWrite.decode(request.body()).stream().map(write -> write.path().substring(PODS.length()))
                    .toList();
        }
    }

    private final List<Sent> sent = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> outcomes = new ArrayList<>();
    private final BatchingConnection connection = new BatchingConnection(new ServerConnection() {
        @Override
        public HttpCall send(HttpRequest request, HttpReceiver receiver) {
            AtomicBoolean cancelled = new AtomicBoolean();
            sent.add(new Sent(request, receiver, cancelled));
            return () -> cancelled.set(true);
        }

        @Override
        public int capacity() {
            return 100;
        }

        @Override
        public void close() {}
    }, Runnable::run, timers::add, nanos::get, false);

    private HttpCall write(String name) {
        return write(name, "Bearer one");
    }

    private HttpCall write(String name, String authorization) {
        return connection.send(
                new HttpRequest("DELETE", PODS + name, List.of("authorization", authorization), new byte[0]),
                new HttpReceiver() {
                    private String head = "";

                    @Override
                    public void head(int status, Function<String, String> fields) {
                        head = status + (fields.apply("retry-after") == null ? "" : " " + fields.apply("retry-after"));
                    }

                    @Override
                    public void piece(byte[] data) {}

                    @Override
                    public void end() {
                        outcomes.add(name + ": " + head);
                    }

                    @Override
                    public void failed(IOException why) {
                        outcomes.add(name + ": " + why.getMessage());
                    }
                });
    }

    /** Lets the server announce batches, and leaves enough writes in flight for further ones to be queued. */
    private List<Sent> saturate() {
        write("probe");
        sent.getLast().respond(200, Map.of(Batch.SUPPORT_HEADER, Batch.VERSION));
        sent.clear();
        outcomes.clear();
        for (int i = 0; i < BatchingConnection.MIN_IN_FLIGHT; i++) {
            write("busy");
        }
        List<Sent> busy = List.copyOf(sent);
        assertThat(busy).hasSize(BatchingConnection.MIN_IN_FLIGHT);
        sent.clear();
        return busy;
    }

    private Sent batchOf(String... names) {
        saturate();
        List.of(names).forEach(this::write);
        timers.getLast().run();
        return sent.removeLast();
    }

    private static BatchedResult result(int index, int status, String retryAfter) {
        return new BatchedResult(index, status, "", retryAfter, new byte[0]);
    }

    @Test
    void aServerThatAnnouncesNothingGetsSingleRequests() {
        write("first");
        sent.getLast().respond(200, Map.of());
        for (int i = 0; i < 100; i++) {
            write("p" + i);
        }
        assertThat(sent).hasSize(101).allMatch(one -> one.request.target().startsWith(PODS));
    }

    @Test
    void eachWriteGetsItsResultAsSoonAsItArrives() {
        Sent batch = batchOf("a", "b", "c");
        assertThat(batch.names()).containsExactly("a", "b", "c");

        batch.results(result(2, 429, "1"), result(0, 200, ""));
        assertThat(outcomes).containsExactly("c: 429 1", "a: 200");

        batch.receiver.end();
        assertThat(outcomes).last().isEqualTo("b: the response to a batch is incomplete");
    }

    @Test
    void queuedWritesAreSentWhenTheBatchIsFullOrFewAreInFlight() {
        List<Sent> busy = saturate();
        write("a");
        write("b");
        assertThat(sent).isEmpty();
        busy.getFirst().respond(200, Map.of());
        assertThat(sent.removeLast().names()).containsExactly("a", "b");

        for (int i = 0; i <= Batch.MAX_WRITES; i++) {
            write("p" + i);
        }
        assertThat(sent).singleElement().satisfies(batch -> assertThat(batch.names()).hasSize(Batch.MAX_WRITES));
    }

    @Test
    void writesWithOtherCredentialsAreNotMixed() {
        saturate();
        write("a", "Bearer one");
        write("b", "Bearer two");
        write("c", "Bearer one");
        write("d", "Bearer two");
        timers.getLast().run();

        assertThat(sent).extracting(batch -> batch.request.fields().get(1) + batch.names())
                .containsExactlyInAnyOrder("Bearer one[a, c]", "Bearer two[b, d]");
    }

    @ParameterizedTest
    @CsvSource({"401,true", "429,true", "403,false", "404,false"})
    void theWritesOfARejectedBatchAreSentAlone(int status, boolean batchesAgain) {
        batchOf("a", "b").respond(status, Map.of());
        List.copyOf(sent).forEach(single -> single.respond(200, Map.of()));

        assertThat(outcomes).containsExactly("a: 200", "b: 200");
        assertThat(connection.isBatching()).isEqualTo(batchesAgain);
    }

    @ParameterizedTest
    @CsvSource({"400", "403", "404"})
    void batchesAreTriedAgainAfterAPause(int status) {
        batchOf("a", "b").respond(status, Map.of());
        nanos.addAndGet(BatchingConnection.REJECTED_PAUSE.toNanos() - 1);
        write("c");
        assertThat(sent).hasSize(3).allMatch(one -> one.request.target().startsWith(PODS));

        nanos.incrementAndGet();
        write("d");
        write("e");
        timers.getLast().run();
        assertThat(sent.getLast().names()).containsExactly("d", "e");
    }

    @Test
    void writesThatAServerMayHaveProcessedAreNotRepeated() {
        batchOf("a", "b").respond(502, Map.of());

        assertThat(sent).isEmpty();
        assertThat(outcomes).hasSize(2).allMatch(outcome -> outcome.endsWith("status 502"));
    }

    @Test
    void aBatchIsCancelledWithItsLastWrite() {
        saturate();
        HttpCall unsent = write("a");
        HttpCall first = write("b");
        HttpCall second = write("c");
        unsent.cancel();
        timers.getLast().run();
        Sent batch = sent.getLast();
        assertThat(batch.names()).containsExactly("b", "c");

        first.cancel();
        batch.results(result(0, 200, ""));
        assertThat(batch.cancelled).isFalse();
        second.cancel();

        assertThat(batch.cancelled).isTrue();
        assertThat(outcomes).isEmpty();
    }
}
