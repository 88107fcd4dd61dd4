package io.myriad.apiserver.http.watch;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

import com.google.common.math.LongMath;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.flowcontrol.Flow;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.WatchCursor.Event;
import io.myriad.apiserver.storage.WatchCursor.EventType;

/**
 * Serves one watch: reads events from a cursor on the connection's event loop whenever there are any and the stream is
 * writable. Has neither a thread nor a queue of its own; the cursor of a slow client simply falls behind.
 */
public final class WatchResponse implements WatchLoops.Task {
    private static final Logger log = LoggerFactory.getLogger(WatchResponse.class);
    /** The number of bytes that a watch writes before it yields to other watches. */
    private static final int BATCH_BYTES = 64 << 10;
    /** Timeouts from this length are rounded up to a whole second of the clock, so that watches are renewed together. */
    private static final long ALIGNED_TIMEOUT_MILLIS = 300_000;
    private static final int BOOKMARK_SECONDS = 60;
    private static final int BOOKMARK_JITTER_SECONDS = 10;

    /** The buffer for encoding frames, shared by all watches of an event loop. */
    private static final FastThreadLocal<ByteArraySink> SCRATCH = new FastThreadLocal<>() {
        @Override
        protected ByteArraySink initialValue() {
            return new ByteArraySink(16 << 10);
        }
    };

    /** The life cycle of the response. It only moves forward, and may skip states. */
    private enum State {
        /** The response headers have not been written yet. */
        NEW,
        SERVING,
        /** The last event or bookmark is being encoded on another thread. */
        FINISHING,
        CLOSED
    }

    /** Whether another thread is encoding a blocking event, and so owns the cursor. */
    private enum Encoder {
        IDLE,
        BUSY,
        /** The watch was scheduled in the meantime, so the cursor must be polled again. */
        BUSY_AND_RESCHEDULED
    }

    private final WatchCursor cursor;
    private final BiConsumer<Event, ByteArraySink> frames;
    private final ResponseStream stream;
    private final ResponseMemory memory;
    private final RequestContext context;
    private final WatchLoops loops;
    private final Runnable reschedule;
    private final boolean bookmarks;
    private final RandomGenerator random;
    private final Runnable ended;
    private final boolean blockingEvents;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private State state = State.NEW;
    private Encoder encoder = Encoder.IDLE;
    private boolean bookmarkDue;
    /** Whether the watch has yet to send its initial events, or the changes that have followed them. */
    private boolean starting = true;
    private boolean finishDue;
    private final AtomicInteger unsentBytes = new AtomicInteger();
    /** Whether the watch is throttled, so that it is rescheduled when some of its data has been sent. */
    private volatile boolean throttled;
    private Flow.@Nullable Seats seats;
    private @Nullable Future<?> deadline;
    private @Nullable Future<?> nextBookmark;

    /**
     * @param blockingEvents whether filtering and encoding events may block, so that it must not run on the event loop
     * @param seats released when the watch first has to wait
     */
    public WatchResponse(WatchCursor cursor, BiConsumer<Event, ByteArraySink> frames, ResponseStream stream,
            ResponseMemory memory, RequestContext context, WatchLoops loops,
            boolean bookmarks, boolean blockingEvents, RandomGenerator random, Flow.@Nullable Seats seats,
            Runnable ended) {
        this.blockingEvents = blockingEvents;
        this.cursor = cursor;
        this.frames = frames;
        this.stream = stream;
        this.memory = memory;
        this.context = context;
        this.loops = loops;
        this.reschedule = () -> loops.schedule(this);
        this.bookmarks = bookmarks;
        this.random = random;
        this.seats = seats;
        this.ended = ended;
    }

    /**
     * Whether the client allows bookmarks, a sign that it resumes ended watches; {@code kubectl get --watch} does
     * neither.
     */
    public boolean allowsBookmarks() {
        return bookmarks;
    }

    /** Starts serving; the watch ends after {@code timeoutMillis}. */
    public void start(long timeoutMillis) {
        stream.onWritable(reschedule);
        stream.onClosed(this::close);
        stream.loop().execute(() -> {
            if (state == State.CLOSED) {
                return;
            }
            if (state == State.NEW) {
                state = State.SERVING;
            }
            long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            long alignNanos = timeoutMillis < ALIGNED_TIMEOUT_MILLIS
                    ? 0
                    : Math.floorMod(-(System.nanoTime() + timeoutNanos), TimeUnit.SECONDS.toNanos(1));
            deadline = stream.loop().schedule(this::finish, LongMath.saturatedAdd(timeoutNanos, alignNanos),
                    TimeUnit.NANOSECONDS);
            scheduleBookmark();
            stream.flush();
            loops.schedule(this);
        });
    }

    private void scheduleBookmark() {
        if (bookmarks) {
            // Align to whole seconds, so that the bookmarks of a connection are sent together.
            long delay = TimeUnit.SECONDS.toNanos((long) BOOKMARK_SECONDS - random.nextInt(BOOKMARK_JITTER_SECONDS))
                    - Math.floorMod(System.nanoTime(), TimeUnit.SECONDS.toNanos(1));
            nextBookmark = stream.loop().schedule(() -> {
                if (state != State.CLOSED) {
                    if (blockingEvents) {
                        bookmarkDue = true;
                        encodeAsync();
                    } else if (unsentBytes.get() == 0 || stream.writable()) {
                        writeBookmark();
                        loops.flushSoon(stream);
                    }
                    scheduleBookmark();
                }
            }, delay, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public boolean run() {
        // A task scheduled for another watch may run this one before its response headers have been written.
        if (state == State.NEW) {
            return false;
        }
        if (blockingEvents) {
            encodeAsync();
            return false;
        }
        if (state == State.CLOSED || !hasRoom()) {
            releaseSeats();
            return false;
        }
        // Batch pending events into one write, unless the protocol needs one message per event.
        int most = stream.preservesMessageBoundaries() || UnsentBytes.ofThisLoop().exceedsLimit() ? 1 : BATCH_BYTES;
        ByteArraySink piece = SCRATCH.get();
        piece.size(0);
        EventType last = null;
        while (piece.size() < most) {
            Event event = cursor.poll();
            if (event == null) {
                caughtUp();
                break;
            }
            if (event.type() != EventType.ADDED) {
                context.endTurn();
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
            loops.schedule(this);
        }
        return true;
    }

    /** Whether the watch may write now. If not, it is rescheduled when it may. */
    private boolean hasRoom() {
        boolean crowded = UnsentBytes.ofThisLoop().exceedsLimit();
        throttled = unsentBytes.get() > 0 && crowded;
        // Check again: if everything was sent just before throttled was set, nothing would reschedule the watch.
        return (!throttled || unsentBytes.get() == 0) && stream.writable()
                && (!crowded || memory.hasRoom(reschedule));
    }

    /** Ends the work that belongs to the start of the watch. */
    private void caughtUp() {
        releaseSeats();
        context.endTurn();
        starting = false;
        if (finishDue && state != State.CLOSED) {
            finishDue = false;
            stream.loop().execute(this::finish);
        }
    }

    /** Releases the flow control seats once the watch has to wait for events or for its client. */
    private void releaseSeats() {
        Flow.Seats held = seats;
        if (held != null) {
            seats = null;
            held.close();
        }
    }

    /**
     * Polls and encodes the next event on a thread that may block, then hands the frame to the event loop. That thread
     * owns the cursor in the meantime.
     */
    private void encodeAsync() {
        if (state == State.CLOSED) {
            return;
        }
        if (encoder != Encoder.IDLE) {
            encoder = Encoder.BUSY_AND_RESCHEDULED;
            return;
        }
        boolean room = hasRoom();
        // A bookmark does not wait for room, since a client without a recent one has to relist.
        if (!room && !(bookmarkDue && (state == State.FINISHING || unsentBytes.get() == 0))) {
            releaseSeats();
            if (state == State.FINISHING) {
                end();
            }
            return;
        }
        encoder = Encoder.BUSY;
        boolean orBookmark = bookmarkDue;
        bookmarkDue = false;
        Thread.ofVirtual().name("watch-frame").start(() -> {
            ByteArraySink frame = new ByteArraySink(1024);
            boolean made = false;
            boolean last = true;
            try {
                Event event = room ? cursor.poll() : null;
                if (event == null && orBookmark) {
                    event = cursor.bookmark();
                }
                if (event != null) {
                    frames.accept(event, frame);
                }
                last = event != null && event.type() == EventType.ERROR;
                made = true;
            } catch (StatusException e) {
                log.debug("Closing a watch, failed to convert an object: {}", e.getMessage());
                frame.size(0);
                frames.accept(new Event(EventType.ERROR, null, 0, false, e.status()), frame);
                made = true;
            } finally {
                if (!made) {
                    frame.size(0);
                }
                boolean ends = last;
                stream.loop().execute(() -> sendEncoded(frame, ends));
            }
        });
    }

    private void sendEncoded(ByteArraySink frame, boolean last) {
        boolean rescheduled = encoder == Encoder.BUSY_AND_RESCHEDULED;
        encoder = Encoder.IDLE;
        if (state == State.CLOSED) {
            cursor.close();
            return;
        }
        if (frame.size() > 0) {
            send(frame);
            stream.flush();
        }
        if (last || state == State.FINISHING) {
            end();
        } else if (frame.size() > 0 || rescheduled || bookmarkDue) {
            loops.schedule(this);
        } else {
            caughtUp();
        }
    }

    private void send(ByteArraySink piece) {
        int length = piece.size();
        if (length >= BATCH_BYTES) {
            context.progressed();
        }
        UnsentBytes all = UnsentBytes.ofThisLoop();
        // Up to their loop's limit, watches are not charged, and may wait for their clients until they end.
        Runnable release = all.exceedsLimit() ? memory.take(length) : null;
        all.add(length);
        unsentBytes.addAndGet(length);
        Runnable sent = () -> {
            if (release != null) {
                release.run();
            }
            all.add(-length);
            unsentBytes.addAndGet(-length);
            if (throttled) {
                loops.schedule(this);
            }
        };
        stream.write(stream.copy(piece), release == null ? sent : stream.closeIfUnread(sent));
    }

    /**
     * Writes a bookmark unless events are pending. It does not wait for room, since other watches may have filled the
     * connection, and a client without a recent bookmark has to relist.
     */
    private void writeBookmark() {
        Event bookmark = cursor.bookmark();
        if (bookmark != null) {
            ByteArraySink frame = SCRATCH.get();
            frame.size(0);
            frames.accept(bookmark, frame);
            send(frame);
        }
    }

    /** Ends the watch gracefully: sends the pending events, then a bookmark from which the client can resume. */
    void finish() {
        if (state == State.CLOSED) {
            return;
        }
        if (blockingEvents) {
            finishAsync();
            return;
        }
        while (stream.writable() && run() && state != State.CLOSED) {
            // Write as many pending events as fit.
        }
        if (state != State.CLOSED) {
            if (bookmarks) {
                writeBookmark();
            }
            end();
        }
    }

    /**
     * Like {@link #finish}, as soon as the watch has caught up once. Before that, its client would have to list again,
     * since initial events cannot be resumed, and only this server keeps the history that follows them.
     */
    void finishOnceStarted() {
        if (starting) {
            finishDue = true;
        } else {
            finish();
        }
    }

    /** Like {@link #finish} for blocking events: sends the next event or a bookmark, unless one is being encoded. */
    private void finishAsync() {
        if (encoder != Encoder.IDLE) {
            end();
            return;
        }
        state = State.FINISHING;
        bookmarkDue = bookmarks;
        encodeAsync();
    }

    private void end() {
        if (state != State.CLOSED) {
            close();
            stream.end();
        }
    }

    private void close() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        if (deadline != null) {
            deadline.cancel(false);
        }
        if (nextBookmark != null) {
            nextBookmark.cancel(false);
        }
        if (encoder == Encoder.IDLE) {
            cursor.close();
        }
        caughtUp();
        ended.run();
    }

    @Override
    public RequestContext context() {
        return context;
    }

    @Override
    public ResponseStream stream() {
        return stream;
    }

    @Override
    public AtomicBoolean scheduled() {
        return scheduled;
    }
}
