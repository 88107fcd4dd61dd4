package io.myriad.store.raft;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.EventExecutor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
final class PeerAddressesTest {
    @Test
    void aLookupThatOutlastsTheEventLoopLogsNoError() throws Exception {
        CompletableFuture<Thread> lookupThread = new CompletableFuture<>();
        CompletableFuture<InetAddress> address = new CompletableFuture<>();
        EventExecutor loop = new DefaultEventExecutor();
        Logger logger = (Logger) LoggerFactory.getLogger(DefaultPromise.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        try (PeerAddresses addresses = new PeerAddresses(_ -> {
            lookupThread.complete(Thread.currentThread());
            return address.join();
        }, TimeUnit.MINUTES.toMillis(1))) {
            addresses.getResolver(loop).resolve(InetSocketAddress.createUnresolved("peer.test", 1))
                    .addListener(_ -> {});
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();

            address.complete(InetAddress.getLoopbackAddress());
            lookupThread.get().join();

            assertThat(logged.list).isEmpty();
        } finally {
            logger.detachAppender(logged);
        }
    }
}
