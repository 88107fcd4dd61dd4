package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class RemoteFileTest {
    private static final int CHUNK_BYTES = 8;

    private static CompletableFuture<GetFileResponse> chunk(byte[] content, long offset, int bytes) {
        int start = (int) Math.min(offset, content.length);
        int length = Math.min(bytes, content.length - start);
        return CompletableFuture.completedFuture(GetFileResponse.newBuilder()
                .setData(ByteString.copyFrom(content, start, length)).setEof(start + length == content.length).build());
    }

    @Test
    void requestsAheadOnceTheFirstChunkHasArrived() throws IOException {
        byte[] content = new byte[100];
        List<Long> offsets = new ArrayList<>();
        RemoteFile file = new RemoteFile((offset, bytes) -> {
            offsets.add(offset);
            return offsets.size() < 3 ? CompletableFuture.completedFuture(null) : chunk(content, offset, bytes);
        }, CHUNK_BYTES);

        assertThat(file.readNBytes(CHUNK_BYTES)).hasSize(CHUNK_BYTES);
        assertThat(offsets).containsExactly(0L, 0L, 0L, 8L);
        assertThat(file.readNBytes(CHUNK_BYTES)).hasSize(CHUNK_BYTES);
        assertThat(offsets).containsExactly(0L, 0L, 0L, 8L, 16L);
    }

    @Test
    void readsTheContentDespiteShortAndRejectedChunks() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            byte[] content = new byte[seed];
            random.nextBytes(content);
            RemoteFile file = new RemoteFile((offset, bytes) -> switch (random.nextInt(8)) {
                case 0 -> CompletableFuture.completedFuture(null);
                case 1 -> chunk(content, offset, random.nextInt(bytes));
                default -> chunk(content, offset, bytes);
            }, CHUNK_BYTES);

            assertThat(file.readAllBytes()).as("seed %d", seed).isEqualTo(content);
            assertThat(file.receivedBytes()).isEqualTo(content.length);
            assertThat(file.isComplete()).isTrue();
        }
    }
}
