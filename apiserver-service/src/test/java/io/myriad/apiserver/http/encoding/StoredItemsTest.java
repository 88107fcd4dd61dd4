package io.myriad.apiserver.http.encoding;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.http.stream.BodyChunk;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.ChunkedBody.ClientGoneException;
import io.myriad.apiserver.http.stream.FramedChunk;
import io.myriad.apiserver.http.stream.ReadyStream;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class StoredItemsTest {
    private static final int LARGE = 3 * FramedChunk.BYTES;

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final AtomicInteger chunks = new AtomicInteger();
    private int sent;
    private int leavesAfter = Integer.MAX_VALUE;

    private static List<CachedObject> items(int number) {
        Random random = new Random(1);
        return IntStream.range(0, number).mapToObj(i -> {
            byte[] bytes = new byte[i == number / 2 ? LARGE : random.nextInt(5_000)];
            random.nextBytes(bytes);
            return new CachedObject("a", "x" + i, bytes, i + 1);
        }).toList();
    }

    @Test
    void copiesAllItemsInOrder() {
        List<CachedObject> items = items(2_000);
        ByteArraySink expected = new ByteArraySink();
        expected.write(7);
        StoredItems.write(items, expected);
        expected.write(8);

        ChunkedBody body = new ChunkedBody(new Client(), ResponseMemory.UNLIMITED);
        body.write(7);
        StoredItems.send(items, body);
        body.write(8);
        body.end();

        assertThat(received.toByteArray()).isEqualTo(expected.toByteArray());
        assertThat(chunks).hasValue(0);
    }

    @Test
    void freesItsMemoryWhenTheClientLeaves() {
        leavesAfter = 5;
        ChunkedBody body = new ChunkedBody(new Client(), ResponseMemory.UNLIMITED);
        assertThatThrownBy(() -> StoredItems.send(items(2_000), body)).isInstanceOf(ClientGoneException.class);
        body.abort();
        Await.until("other threads have freed theirs", () -> chunks.get() == 0);
    }

    /** Counts the chunks that are neither sent nor dropped. */
    private final class Chunk implements BodyChunk {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Chunk() {
            chunks.incrementAndGet();
        }

        @Override
        public int add(byte[] from, int offset, int length) {
            int taken = Math.min(length, FramedChunk.BYTES - bytes.size());
            bytes.write(from, offset, taken);
            return taken;
        }

        @Override
        public boolean isEmpty() { return bytes.size() == 0; }

        @Override
        public boolean isFull() { return bytes.size() == FramedChunk.BYTES; }

        @Override
        public void send(Runnable whenSent) {
            received.writeBytes(bytes.toByteArray());
            sent++;
            drop();
            whenSent.run();
        }

        @Override
        public void drop() {
            chunks.decrementAndGet();
        }
    }

    private final class Client extends ReadyStream {
        Client() {
            super(new EmbeddedChannel().eventLoop());
        }

        @Override
        public BodyChunk newChunk() {
            return new Chunk();
        }

        @Override
        public boolean closed() {
            return sent >= leavesAfter;
        }
    }
}
