package io.myriad.apiserver.http.transport;

import java.util.concurrent.TimeUnit;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
final class Http2KeepAliveTest extends NarrowServer {
    @Test
    void requestsBetweenTwoChecksKeepAConnectionAndAnIdleOneEndsGracefully() throws Exception {
        Times times = new Times();
        times.idle = 0;
        Http2Connection connection = new DefaultHttp2Connection(true);
        EmbeddedChannel channel = new EmbeddedChannel(new Http2KeepAlive(start(times), connection));
        for (int stream = 1; stream < 10; stream += 2) {
            connection.remote().createStream(stream, false).close();
            check(channel, times);
            assertThat(channel.isOpen()).isTrue();
            assertThat(channel.outboundMessages()).isEmpty();
        }

        check(channel, times);
        assertThat(channel.<Http2GoAwayFrame>readOutbound().extraStreamIds()).isEqualTo(Integer.MAX_VALUE);
        channel.finishAndReleaseAll();
    }

    private static void check(EmbeddedChannel channel, Times times) {
        channel.advanceTimeBy(times.silence, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }
}
