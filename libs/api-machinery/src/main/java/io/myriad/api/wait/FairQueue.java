package io.myriad.api.wait;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A queue in which namespaces take turns, and the elements of each keep their order. Not thread-safe.
 *
 * <p>A round through many busy namespaces takes long, so every other turn goes to the namespace with the smallest
 * backlog. The remaining turns go round, so that none starves.
 */
public final class FairQueue<T> {
    private static final class Flow<T> {
        final String namespace;
        final ArrayDeque<T> elements = new ArrayDeque<>(1);
        /** The backlog when the flow was last sorted, and the order among equal ones. */
        int backlog;
        long sequence;

        Flow(String namespace) {
            this.namespace = namespace;
        }
    }

    private final ToIntFunction<Flow<T>> measure;
    private final SequencedMap<String, Flow<T>> round = new LinkedHashMap<>();
    private final TreeSet<Flow<T>> byBacklog = new TreeSet<>(
            Comparator.<Flow<T>>comparingInt(flow -> flow.backlog).thenComparingLong(flow -> flow.sequence));
    private boolean roundsTurn;
    private long sequence;
    private int size;

    /** Creates a queue for which the backlog of a namespace is the number of its elements. */
    public FairQueue() {
        this.measure = flow -> flow.elements.size();
    }

    /**
     * Creates a queue for which backlogs include work elsewhere. A backlog that has grown is noticed before its turn, and
     * one that has shrunk when the namespace's next element is added or taken.
     */
    public FairQueue(ToIntFunction<String> backlogs) {
        this.measure = flow -> backlogs.applyAsInt(flow.namespace);
    }

    /** Creates a queue for which the backlog of a namespace is the cost of its first element. */
    public static <T> FairQueue<T> byCost(ToIntFunction<T> cost) {
        return new FairQueue<>(new Measure<>(flow -> cost.applyAsInt(flow.elements.getFirst())));
    }

    private record Measure<T>(ToIntFunction<Flow<T>> backlog) {}

    private FairQueue(Measure<T> measure) {
        this.measure = measure.backlog;
    }

    public void add(String namespace, T element) {
        Flow<T> flow = round.computeIfAbsent(namespace, Flow::new);
        flow.elements.add(element);
        size++;
        sort(flow);
    }

    private void sort(Flow<T> flow) {
        byBacklog.remove(flow);
        flow.backlog = measure.applyAsInt(flow);
        flow.sequence = ++sequence;
        byBacklog.add(flow);
    }

    /** Removes the next element; null if the queue is empty. */
    public @Nullable T poll() {
        if (size == 0) {
            return null;
        }
        roundsTurn = !roundsTurn;
        return take(roundsTurn ? round.firstEntry().getValue() : smallest());
    }

    /** Returns the namespace with the smallest backlog; null if the queue is empty. */
    public @Nullable String smallestBacklog() {
        return size == 0 ? null : smallest().namespace;
    }

    /** Removes the next element of a namespace out of turn; null if it has none. */
    public @Nullable T poll(String namespace) {
        Flow<T> flow = round.get(namespace);
        return flow == null ? null : take(flow);
    }

    private Flow<T> smallest() {
        Flow<T> first = byBacklog.first();
        while (measure.applyAsInt(first) > first.backlog) {
            sort(first);
            first = byBacklog.first();
        }
        return first;
    }

    private T take(Flow<T> flow) {
        T element = flow.elements.remove();
        removedFrom(flow);
        return element;
    }

    /** Removes an element that no longer waits, and returns whether it was in the queue. */
    public boolean remove(String namespace, T element) {
        Flow<T> flow = round.get(namespace);
        if (flow == null || !flow.elements.remove(element)) {
            return false;
        }
        removedFrom(flow);
        return true;
    }

    private void removedFrom(Flow<T> flow) {
        size--;
        if (flow.elements.isEmpty()) {
            round.remove(flow.namespace);
            byBacklog.remove(flow);
        } else {
            round.putLast(flow.namespace, flow);
            sort(flow);
        }
    }

    /** Returns the element of each namespace that has waited longest. */
    public Stream<T> heads() {
        return round.values().stream().map(flow -> flow.elements.getFirst());
    }

    public int size() {
        return size;
    }
}
