package io.myriad.apiserver.http.stream;

import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

class ChunkedBodyTest {

    @Test
    @Timeout(30)
    void aResponseThatWaitsForItsClientGivesUpItsSeats() {
        ResponseBudget budget = new ResponseBudget(100 << 20);
        List<Runnable> unsent = new ArrayList<>();
        List<Long> heldWhenWaiting = new ArrayList<>();
        ChunkedBody body = new ChunkedBody(new ReadyStream(new EmbeddedChannel().eventLoop()) {
            @Override
            public void write(ByteBuf data, Runnable sent) {
                data.release();
                unsent.add(sent);
            }
        }, new ResponseMemory(budget, "user", () -> {
            heldWhenWaiting.add(budget.held());
            unsent.forEach(Runnable::run);
        }, () -> false));

        byte[] nineChunks = new byte[ChunkedBody.BUFFER_BYTES + PlainChunk.BYTES];
        body.write(nineChunks, 0, nineChunks.length);

        assertThat(heldWhenWaiting).containsExactly((long) nineChunks.length);
        assertThat(budget.held()).isEqualTo(PlainChunk.BYTES);
    }
}
