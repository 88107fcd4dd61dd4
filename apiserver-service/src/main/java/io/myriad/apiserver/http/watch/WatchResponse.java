package io.myriad.apiserver.http.watch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.WatchCursor.Event;
import io.myriad.apiserver.storage.WatchCursor.EventType;

/**
 * Serves one watch: reads events from a cursor on the connection's event loop whenever there are any and the client
 * can take them. Has neither a thread nor a queue of its own; the cursor of a slow client simply falls behind.
 */
public final class WatchResponse implements WatchLoops.Turn {
    private static final Logger LOG = LoggerFactory.getLogger(WatchResponse.class);
    /** What one turn writes before other watches get theirs. */
    private static final int TURN_BYTES = 64 << 10;
    private static final int BOOKMARK_SECONDS = 60;
    private static final int BOOKMARK_JITTER_SECONDS = 10;

    /** Where frames are made: one at a time on an event loop, however many watches it serves. */
    private static final FastThreadLocal<ByteArraySink> SCRATCH = new FastThreadLocal<>() {
        @Override
        protected ByteArraySink initialValue() {
            return new ByteArraySink(16 << 10);
        }
    };

    private final WatchCursor cursor;
    private final BiConsumer<Event, ByteArraySink> frames;
    private final ResponseStream stream;
    private final WatchLoops loops;
    private final boolean bookmarks;
    private final RandomGenerator random;
    private final Runnable ended;
    private final boolean slowEvents;
    private final AtomicBoolean asked = new AtomicBoolean();
    private boolean started;
    private boolean over;
    private boolean making;
    private boolean askedMeanwhile;
    private boolean bookmarkDue;
    private boolean ending;
    private final AtomicInteger unsentBytes = new AtomicInteger();
    /** A turn follows when something of this watch has left. */
    private volatile boolean heldBack;
    private Flow.@Nullable Seats seats;
    private @Nullable Future<?> deadline;
    private @Nullable Future<?> nextBookmark;

    /**
     * @param slowEvents whether choosing events and making frames may wait for others, so that the event loop must not
     *            do it
     * @param seats given back when the watch waits for the first time
     */
    public WatchResponse(WatchCursor cursor, BiConsumer<Event, ByteArraySink> frames, ResponseStream stream,
            WatchLoops loops,
            boolean bookmarks, boolean slowEvents, RandomGenerator random, Flow.@Nullable Seats seats,
            Runnable ended) {
        this.slowEvents = slowEvents;
        this.cursor = cursor;
        this.frames = frames;
        this.stream = stream;
        this.loops = loops;
        this.bookmarks = bookmarks;
        this.random = random;
        this.seats = seats;
        this.ended = ended;
    }

    /** Whether the client can go on elsewhere, and does so: {@code kubectl get --watch} takes no bookmarks, and ends. */
    public boolean takesBookmarks() {
        return bookmarks;
    }

    /** Begins to serve; the watch ends by itself after {@code timeoutMillis}. */
    public void start(long timeoutMillis) {
        stream.onWritable(() -> loops.ask(this));
        stream.onClosed(this::close);
        stream.loop().execute(() -> {
            if (over) {
                return;
            }
            started = true;
            deadline = stream.loop().schedule(this::finish, timeoutMillis, TimeUnit.MILLISECONDS);
            scheduleBookmark();
            stream.flush();
            loops.ask(this);
        });
    }

    private void scheduleBookmark() {
        if (bookmarks) {
            // At whole seconds of the clock, so that the bookmarks of a connection are sent together.
            long delay = TimeUnit.SECONDS.toNanos((long) BOOKMARK_SECONDS - random.nextInt(BOOKMARK_JITTER_SECONDS))
                    - Math.floorMod(System.nanoTime(), TimeUnit.SECONDS.toNanos(1));
            nextBookmark = stream.loop().schedule(() -> {
                if (!over) {
                    if (slowEvents) {
                        bookmarkDue = true;
                        makeFrame();
                    } else {
                        writeBookmark();
                        stream.flush();
                    }
                    scheduleBookmark();
                }
            }, delay, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public boolean run() {
        // A turn of another watch that was due before this answer's head was written may serve this one too: too early.
        if (!started) {
            return false;
        }
        if (slowEvents) {
            makeFrame();
            return false;
        }
        if (over || !hasRoom()) {
            giveSeatsBack();
            return false;
        }
        // What there is goes out in one piece, unless the client sees where pieces end.
        int most = stream.keepsPieces() || UnsentBytes.ofThisLoop().areMany() ? 1 : TURN_BYTES;
        ByteArraySink piece = SCRATCH.get();
        piece.size(0);
        EventType last = null;
        while (piece.size() < most) {
            Event event = cursor.poll();
            if (event == null) {
                giveSeatsBack();
                break;
            }
            frames.accept(event, piece);
            last = event.type();
        }
        if (last == null) {
            return false;
        }
        send(piece);
        if (last == EventType.ERROR) {
            end();
        } else if (piece.size() >= most) {
            loops.ask(this);
        }
        return true;
    }

    /** Whether the client can take more; a turn follows when it can. */
    private boolean hasRoom() {
        heldBack = unsentBytes.get() > 0 && UnsentBytes.ofThisLoop().areMany();
        // All may have left just before it was held back, and nobody would ask for a turn.
        return (!heldBack || unsentBytes.get() == 0) && stream.writable();
    }

    /** From now on the watch waits, for events or for its client. */
    private void giveSeatsBack() {
        Flow.Seats held = seats;
        if (held != null) {
            seats = null;
            held.close();
        }
    }

    /**
     * Finds the next event and makes its frame on a thread that may wait, one at a time; the loop gets it when it is
     * there. Meanwhile the cursor belongs to that thread.
     */
    private void makeFrame() {
        if (making || over) {
            askedMeanwhile = true;
            return;
        }
        if (!stream.writable()) {
            giveSeatsBack();
            if (ending) {
                end();
            }
            return;
        }
        making = true;
        askedMeanwhile = false;
        boolean orBookmark = bookmarkDue;
        bookmarkDue = false;
        Thread.ofVirtual().name("watch-frame").start(() -> {
            ByteArraySink frame = new ByteArraySink(1024);
            boolean made = false;
            boolean last = true;
            try {
                Event event = cursor.poll();
                if (event == null && orBookmark) {
                    event = cursor.bookmark();
                }
                if (event != null) {
                    frames.accept(event, frame);
                }
                last = event != null && event.type() == EventType.ERROR;
                made = true;
            } catch (StatusException failure) {
                LOG.debug("Closing a watch, failed to convert an object: {}", failure.getMessage());
            } finally {
                if (!made) {
                    frame.size(0);
                }
                boolean ends = last;
                stream.loop().execute(() -> sendMade(frame, ends));
            }
        });
    }

    private void sendMade(ByteArraySink frame, boolean last) {
        making = false;
        if (over) {
            cursor.close();
            return;
        }
        if (frame.size() > 0) {
            stream.write(Unpooled.wrappedBuffer(frame.array(), 0, frame.size()));
            stream.flush();
        }
        if (last || ending) {
            end();
        } else if (frame.size() > 0 || askedMeanwhile || bookmarkDue) {
            loops.ask(this);
        } else {
            giveSeatsBack();
        }
    }

    private void send(ByteArraySink piece) {
        int length = piece.size();
        UnsentBytes all = UnsentBytes.ofThisLoop();
        all.add(length);
        unsentBytes.addAndGet(length);
        stream.write(stream.copy(piece), () -> {
            all.add(-length);
            unsentBytes.addAndGet(-length);
            if (heldBack) {
                loops.ask(this);
            }
        });
    }

    private void writeBookmark() {
        Event bookmark = stream.writable() ? cursor.bookmark() : null;
        if (bookmark != null) {
            ByteArraySink frame = SCRATCH.get();
            frame.size(0);
            frames.accept(bookmark, frame);
            send(frame);
        }
    }

    /** Ends the watch in good order: what is there is sent, then a bookmark from which the client can go on. */
    void finish() {
        if (over) {
            return;
        }
        if (slowEvents) {
            finishSlowly();
            return;
        }
        while (stream.writable() && run() && !over) {
            // Everything that fits.
        }
        if (!over) {
            if (bookmarks) {
                writeBookmark();
            }
            end();
        }
    }

    /** As {@link #finish}, with the next event or else a bookmark, unless a frame is being made already. */
    private void finishSlowly() {
        if (making) {
            end();
            return;
        }
        ending = true;
        bookmarkDue = bookmarks;
        makeFrame();
    }

    private void end() {
        if (!over) {
            close();
            stream.end();
        }
    }

    private void close() {
        if (over) {
            return;
        }
        over = true;
        if (deadline != null) {
            deadline.cancel(false);
        }
        if (nextBookmark != null) {
            nextBookmark.cancel(false);
        }
        if (!making) {
            cursor.close();
        }
        giveSeatsBack();
        ended.run();
    }

    @Override
    public ResponseStream stream() {
        return stream;
    }

    @Override
    public AtomicBoolean asked() {
        return asked;
    }
}
