package io.myriad.control.queue;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.wait.Backoff;
import io.myriad.api.wait.FairQueue;

/**
 * A rate-limited work queue with client-go's semantics: each key is queued at most once, and is never processed by two
 * workers at a time.
 *
 * <p>A key that is added while it is being processed is queued again after {@link #done}, so no change is lost. Keys
 * can be added with a delay or for a retry; the retry delay doubles with each failure until {@link #forget}.
 *
 * <p>The namespaces of {@link Namespaced} keys take turns, in a {@link FairQueue}. Since keys may take long, there are
 * spare workers for the namespaces with the smallest {@linkplain Backlogs backlogs}. The fewer of them are idle, the
 * smaller a backlog must be to get one, so some always remain for a namespace with less work than the others.
 *
 * <p>Low-priority keys wait behind all others, as in controller-runtime's queue, but cannot starve: every tenth key
 * taken is one of them.
 *
 * <pre>
 *   absent --add--> WAITING --take--> WORKING --add--> WORKING_DIRTY
 *                      ^                 |done            |done
 *                      |              absent              |
 *                      +----------------------------------+
 * </pre>
 *
 * <p>The queue is bounded: {@link #add} blocks while it is full, which slows down the watch that calls it. Delayed
 * additions and retries never block. Thread-safe.
 */
public final class WorkQueue<K> {
    /** The default capacity, enough for every object of the largest cluster. */
    public static final int KEYS_MAX_DEFAULT = 1_000_000;

    /** While other keys are waiting, one in this many keys taken has low priority. */
    private static final int LOW_PRIORITY_TURN = 10;

    /** Delays are capped at this value, so that due times can be compared by subtraction. */
    private static final long DELAY_NANOS_MAX = Long.MAX_VALUE / 4;

    /** A queue with fewer workers than this has no spare ones, since its keys may be meant to run one at a time. */
    private static final int WORKERS_FOR_SPARES = 4;

    /** A namespace gets a spare worker if its backlog is at most this much for each idle one. */
    private static final int BACKLOG_PER_IDLE_SPARE = 2;

    /** Keeps the sum of the weights within an integer. */
    private static final int WEIGHT_MAX = 500;

    private enum State {
        WAITING, WAITING_LOW, WORKING, WORKING_DIRTY;

        boolean isWorking() { return this == WORKING || this == WORKING_DIRTY; }
    }

    private record Delayed<K>(K key, long dueNanos, long sequence) {}

    /** The backoff of client-go's controllers, but limited to 5 minutes instead of 1,000 seconds. */
    public static final Backoff DEFAULT_BACKOFF = new Backoff(5, 300_000);

    private final String name;
    private final int keysMax;
    private final Backoff retry;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final QueueMetrics metrics;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition room = lock.newCondition();
    private final Map<K, State> states = new HashMap<>();
    private final Map<K, Long> sinceNanos = new HashMap<>();
    private final Backlogs backlogs;
    private final ToIntFunction<K> weigher;
    /** The weights of the keys that count in the backlogs. */
    private final Map<K, Integer> weights = new HashMap<>();
    private final FairQueue<K> waiting;
    private final Set<K> withSpareWorkers = new HashSet<>();
    /** The low-priority keys. Entries that have since been promoted or taken are skipped. */
    private final ArrayDeque<K> waitingLow = new ArrayDeque<>();
    private final Map<K, Delayed<K>> delayedByKey = new HashMap<>();
    private final TreeSet<Delayed<K>> delayed = new TreeSet<>((a, b) -> {
        int byTime = Long.signum(a.dueNanos - b.dueNanos);
        return byTime != 0 ? byTime : Long.compare(a.sequence, b.sequence);
    });
    private final Map<K, Integer> failures = new HashMap<>();
    private long sequence;
    /** The one waiting thread that times the next delayed key; the others wait for a signal. */
    private @Nullable Thread timerThread;
    private int regularWorkers = Integer.MAX_VALUE;
    private int spareWorkers;
    private int working;
    private int lowCount;
    private int turn;
    private boolean closed;

    /** Creates a queue whose keys weigh the same, and that shares its backlogs with no other. */
    public WorkQueue(String name, int keysMax, Backoff retry, LongSupplier nanoTime, RandomGenerator random,
            QueueMetrics metrics) {
        this(name, keysMax, retry, nanoTime, random, metrics, new Backlogs(), _ -> 1);
    }

    /**
     * @param name the queue's name in metrics
     * @param keysMax the capacity
     * @param nanoTime a monotonic clock
     * @param random the source of retry jitter
     * @param weigher estimates the work that a key causes, such as a number of pods, when it starts to wait
     */
    public WorkQueue(String name, int keysMax, Backoff retry, LongSupplier nanoTime, RandomGenerator random,
            QueueMetrics metrics, Backlogs backlogs, ToIntFunction<K> weigher) {
        this.weigher = weigher;
        this.backlogs = backlogs;
        this.waiting = new FairQueue<>(backlogs::of);
        this.name = name;
        this.keysMax = keysMax;
        this.retry = retry;
        this.nanoTime = nanoTime;
        this.random = random;
        this.metrics = metrics;
    }

    public String name() {
        return name;
    }

    /** Sets the number of regular workers, and returns the number of spare ones that must take keys too. */
    int setWorkers(int count) {
        lock.lock();
        try {
            regularWorkers = count;
            spareWorkers = count < WORKERS_FOR_SPARES ? 0 : count;
            return spareWorkers;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a key. Blocks while the queue is full, and does nothing if it is closed. */
    public void add(K key) {
        add(key, State.WAITING);
    }

    /** Like {@link #add}, but with low priority. A key that is already queued keeps its priority. */
    public void addWithLowPriority(K key) {
        add(key, State.WAITING_LOW);
    }

    private void add(K key, State priority) {
        lock.lock();
        try {
            while (!closed && states.size() >= keysMax && !states.containsKey(key)) {
                room.awaitUninterruptibly();
            }
            enqueue(key, priority);
        } finally {
            lock.unlock();
        }
    }

    /** Adds a key after a delay. If it is already delayed, the earlier time applies. */
    public void addAfter(K key, long delayMillis) {
        lock.lock();
        try {
            if (delayMillis <= 0) {
                enqueue(key, State.WAITING);
            } else {
                delay(key, TimeUnit.MILLISECONDS.toNanos(delayMillis));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Requeues a failed key with exponential backoff. */
    public void retry(K key) {
        lock.lock();
        try {
            int count = failures.merge(key, 1, Integer::sum);
            metrics.retried();
            delay(key, retry.jitteredNanos(count - 1, 0.25, random));
        } finally {
            lock.unlock();
        }
    }

    /** Resets a key's backoff after a success. */
    public void forget(K key) {
        lock.lock();
        try {
            failures.remove(key);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of a key's retries since its last {@link #forget}. */
    public int retries(K key) {
        lock.lock();
        try {
            return failures.getOrDefault(key, 0);
        } finally {
            lock.unlock();
        }
    }

    /** Blocks for the next key. Returns null if the queue is closed. */
    public @Nullable K take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                K key = poll();
                if (key != null || closed) {
                    return key;
                }
                awaitWork();
            }
        } finally {
            if (timerThread == null && !delayed.isEmpty()) {
                work.signal();
            }
            lock.unlock();
        }
    }

    /** Returns the next key, or null if none is ready. */
    public @Nullable K poll() {
        lock.lock();
        try {
            if (closed) {
                return null;
            }
            long now = nanoTime.getAsLong();
            for (Delayed<K> due = nextDue(); due != null && due.dueNanos - now <= 0; due = nextDue()) {
                delayed.removeFirst();
                delayedByKey.remove(due.key);
                enqueue(due.key, State.WAITING);
            }
            K key = next();
            if (key != null) {
                states.put(key, State.WORKING);
                working++;
                Long since = sinceNanos.put(key, now);
                metrics.taken(since == null ? 0 : Math.max(0, now - since));
            }
            return key;
        } finally {
            lock.unlock();
        }
    }

    /** Marks a key as processed, regardless of the result. Must be called once for each key taken. */
    public void done(K key) {
        lock.lock();
        try {
            Long since = sinceNanos.remove(key);
            metrics.worked(since == null ? 0 : Math.max(0, nanoTime.getAsLong() - since));
            State state = states.remove(key);
            if (state == null || !state.isWorking()) {
                throw new IllegalStateException("done without take: " + key);
            }
            working--;
            leaveBacklog(key);
            withSpareWorkers.remove(key);
            if (state == State.WORKING_DIRTY && !closed) {
                admit(key, State.WAITING);
            } else {
                room.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of keys that wait for a worker, excluding delayed ones. */
    public int depth() {
        lock.lock();
        try {
            return waiting.size() + lowCount;
        } finally {
            lock.unlock();
        }
    }

    /** Returns for how many seconds the oldest key has waited for a worker, apart from those of low priority. */
    double delaySeconds() {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            return waiting.heads().mapToLong(key -> now - sinceNanos.getOrDefault(key, now)).max().orElse(0) / 1e9;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of delayed keys. */
    public int delayedCount() {
        lock.lock();
        try {
            return delayed.size();
        } finally {
            lock.unlock();
        }
    }

    /** Returns how many seconds each key that is being processed has been in progress. */
    DoubleStream workingSeconds() {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            DoubleStream.Builder seconds = DoubleStream.builder();
            states.forEach((key, state) -> {
                if (state.isWorking()) {
                    seconds.add((now - sinceNanos.getOrDefault(key, now)) / 1e9);
                }
            });
            return seconds.build();
        } finally {
            lock.unlock();
        }
    }

    /** Shuts the queue down: {@link #take} returns null, queued keys are dropped, and additions are ignored. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            for (K key = waiting.poll(); key != null; key = waiting.poll()) {
                leaveBacklog(key);
            }
            waitingLow.clear();
            lowCount = 0;
            delayed.clear();
            delayedByKey.clear();
            failures.clear();
            work.signalAll();
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    // ---- under the lock

    private void enqueue(K key, State priority) {
        if (closed) {
            return;
        }
        State state = states.get(key);
        if (state == null) {
            admit(key, priority);
        } else if (state == State.WAITING_LOW && priority == State.WAITING) {
            lowCount--;
            states.put(key, State.WAITING);
            sinceNanos.put(key, nanoTime.getAsLong());
            addWaiting(key);
            work.signal();
        } else if (state == State.WORKING) {
            states.put(key, State.WORKING_DIRTY);
            metrics.added();
        }
    }

    private void admit(K key, State priority) {
        states.put(key, priority);
        sinceNanos.put(key, nanoTime.getAsLong());
        if (priority == State.WAITING_LOW) {
            lowCount++;
            waitingLow.add(key);
        } else {
            addWaiting(key);
        }
        metrics.added();
        work.signal();
    }

    private void addWaiting(K key) {
        int weight = Math.clamp(weigher.applyAsInt(key), 1, WEIGHT_MAX);
        weights.put(key, weight);
        backlogs.add(namespace(key), weight);
        waiting.add(namespace(key), key);
    }

    private void leaveBacklog(K key) {
        Integer weight = weights.remove(key);
        if (weight != null) {
            backlogs.add(namespace(key), -weight);
        }
    }

    private static String namespace(Object key) {
        return key instanceof Namespaced namespaced ? namespaced.namespace() : "";
    }

    private @Nullable Delayed<K> nextDue() {
        return delayed.isEmpty() ? null : delayed.first();
    }

    private void awaitWork() throws InterruptedException {
        Delayed<K> next = nextDue();
        if (next == null || timerThread != null) {
            work.await();
            return;
        }
        Thread self = Thread.currentThread();
        timerThread = self;
        try {
            work.awaitNanos(next.dueNanos - nanoTime.getAsLong());
        } finally {
            if (timerThread == self) {
                timerThread = null;
            }
        }
    }

    private @Nullable K next() {
        if (working - withSpareWorkers.size() >= regularWorkers) {
            return nextForSpareWorker();
        }
        if (lowCount == 0) {
            waitingLow.clear();
        } else if (waiting.size() == 0 || ++turn % LOW_PRIORITY_TURN == 0) {
            K key = waitingLow.remove();
            while (states.get(key) != State.WAITING_LOW) {
                key = waitingLow.remove();
            }
            lowCount--;
            return key;
        }
        return waiting.poll();
    }

    private @Nullable K nextForSpareWorker() {
        String namespace = waiting.smallestBacklog();
        int idle = spareWorkers - withSpareWorkers.size();
        if (namespace == null || namespace.isEmpty() || backlogs.of(namespace) > idle * BACKLOG_PER_IDLE_SPARE) {
            return null;
        }
        K key = waiting.poll(namespace);
        withSpareWorkers.add(key);
        return key;
    }

    private void delay(K key, long delayNanos) {
        if (closed) {
            return;
        }
        Delayed<K> entry = new Delayed<>(key, nanoTime.getAsLong() + Math.min(delayNanos, DELAY_NANOS_MAX), sequence++);
        Delayed<K> known = delayedByKey.get(key);
        if (known != null) {
            if (known.dueNanos - entry.dueNanos <= 0) {
                return;
            }
            delayed.remove(known);
        }
        delayedByKey.put(key, entry);
        delayed.add(entry);
        if (delayed.first() == entry) {
            timerThread = null; // the signalled thread takes over timing this key
            work.signal();
        }
    }
}
