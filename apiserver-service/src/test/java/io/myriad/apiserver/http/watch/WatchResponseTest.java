package io.myriad.apiserver.http.watch;

import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.apiserver.http.stream.ReadyStream;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

class WatchResponseTest {
    private static final long MINUTE_MILLIS = 60_000;

    private final EventLoop loop = new DefaultEventLoop();
    private final List<String> sent = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** Another watch's turn may be waiting already when a watch begins whose head is only queued behind it. */
    @Test
    void eventsFollowTheHeadEvenWhenATurnIsDueAlready() throws Exception {
        WatchLoops loops = new WatchLoops();
        Stream stream = new Stream();
        CountDownLatch held = new CountDownLatch(1);
        loop.execute(() -> await(held));
        loops.schedule(new OtherTurn(stream));
        loop.execute(() -> sent.add("head"));
        new WatchResponse(new Events(1), (event, out) -> out.write('x'), stream, ResponseMemory.UNLIMITED,
                RequestContext.NONE, loops, false,
                false, new Random(1),
                null,
                () -> {})
                .start(MINUTE_MILLIS);
        held.countDown();
        assertThat(stream.written.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(sent).containsExactly("head", "data");
    }

    /** Frames that are there go out together, but not more of them than clients take. */
    @Test
    void makesNoMoreThanClientsTake() throws Exception {
        Queue<Runnable> untaken = new ConcurrentLinkedQueue<>();
        Stream stream = new Stream() {
            @Override
            public void write(ByteBuf data, Runnable done) {
                write(data);
                untaken.add(done);
            }
        };
        byte[] quarter = new byte[256 << 10];
        new WatchResponse(new Events(100), (event, out) -> out.write(quarter, 0, quarter.length), stream,
                ResponseMemory.UNLIMITED, RequestContext.NONE,
                new WatchLoops(), false, false, new Random(1), null, () -> {}).start(MINUTE_MILLIS);
        awaitIdle(32);
        loop.execute(() -> untaken.remove().run());
        awaitIdle(33);
    }

    @Test
    void sendsSmallEventsTogether() throws Exception {
        Queue<Integer> lengths = new ConcurrentLinkedQueue<>();
        Stream stream = new Stream() {
            @Override
            public void write(ByteBuf data) {
                lengths.add(data.readableBytes());
                super.write(data);
            }
        };
        new WatchResponse(new Events(3), (event, out) -> out.write('x'), stream, ResponseMemory.UNLIMITED,
                RequestContext.NONE,
                new WatchLoops(), false, false,
                new Random(1), null, () -> {}).start(MINUTE_MILLIS);
        awaitIdle(1);
        assertThat(lengths).containsExactly(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endsWithABookmarkAlthoughOtherWatchesHaveFilledTheConnection(boolean blockingEvents) throws Exception {
        Stream full = new Stream() {
            @Override
            public boolean writable() {
                return false;
            }
        };
        List<Long> bookmarks = new CopyOnWriteArrayList<>();
        CountDownLatch ended = new CountDownLatch(1);
        WatchResponse watch = new WatchResponse(new Events(0), (event, out) -> {
            bookmarks.add(event.resourceVersion());
            out.write('x');
        }, full, ResponseMemory.UNLIMITED, RequestContext.NONE, new WatchLoops(), true, blockingEvents, new Random(1),
                null,
                ended::countDown);
        watch.start(MINUTE_MILLIS);
        loop.execute(watch::finish);
        assertThat(ended.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(bookmarks).containsExactly(9L);
        assertThat(sent).containsExactly("data");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatchThatIsToMoveFirstSendsAllInitialEvents(boolean blockingEvents) throws Exception {
        AtomicBoolean reading = new AtomicBoolean();
        Stream slow = new Stream() {
            @Override
            public boolean writable() {
                return reading.get();
            }
        };
        List<Long> versions = new CopyOnWriteArrayList<>();
        CountDownLatch ended = new CountDownLatch(1);
        WatchLoops loops = new WatchLoops();
        WatchResponse watch = new WatchResponse(new Events(3), (event, out) -> {
            versions.add(event.resourceVersion());
            out.write('x');
        }, slow, ResponseMemory.UNLIMITED, RequestContext.NONE, loops, true, blockingEvents, new Random(1), null,
                ended::countDown);
        watch.start(MINUTE_MILLIS);
        loop.submit(watch::finishOnceStarted).get();
        reading.set(true);
        loops.schedule(watch);

        assertThat(ended.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(versions).containsExactly(7L, 7L, 7L, 9L);
    }

    /** Waits until so many pieces are written, and nothing else happens on the loop. */
    private void awaitIdle(int pieces) throws Exception {
        Await.until(pieces + " pieces", () -> sent.size() == pieces);
        loop.submit(() -> {}).get(); // the turn that wrote the last one has ended, and may have asked for another
        loop.submit(() -> {}).get();
        assertThat(sent).hasSize(pieces);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private record OtherTurn(ResponseStream stream, AtomicBoolean scheduled) implements WatchLoops.Task {
        OtherTurn(ResponseStream stream) {
            this(stream, new AtomicBoolean());
        }

        @Override
        public RequestContext context() {
            return RequestContext.NONE;
        }

        @Override
        public boolean run() {
            return false;
        }
    }

    private static final class Events implements WatchCursor {
        private int left;

        Events(int count) {
            left = count;
        }

        @Override
        public @Nullable Event poll() {
            return left-- > 0 ? new Event(EventType.BOOKMARK, null, 7, false, null) : null;
        }

        @Override
        public @Nullable Event bookmark() {
            return new Event(EventType.BOOKMARK, null, 9, false, null);
        }

        @Override
        public void close() {}
    }

    private class Stream extends ReadyStream {
        private final CountDownLatch written = new CountDownLatch(1);

        Stream() {
            super(loop);
        }

        @Override
        public void write(ByteBuf data) {
            super.write(data);
            sent.add("data");
            written.countDown();
        }
    }
}
