package io.myriad.api.wait;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A queue in which namespaces take turns, and the elements of each keep their order. Not thread-safe.
 *
 * <p>A round through many busy namespaces takes long, so there are two rounds, which alternate: one of the namespaces
 * with a backlog, and one of the others. A namespace has a backlog from the time that it has more than
 * {@value #BACKLOG_LENGTH} unfinished elements until none of them waits.
 */
public final class FairQueue<T> {
    static final int BACKLOG_LENGTH = 4;

    private static final class Flow<T> {
        final String namespace;
        final ArrayDeque<T> elements = new ArrayDeque<>(BACKLOG_LENGTH);
        boolean hasBacklog;

        Flow(String namespace) {
            this.namespace = namespace;
        }
    }

    private final Map<String, Flow<T>> flows = new HashMap<>();
    /** A flow that has got a backlog stays in this round until its turn. */
    private final ArrayDeque<Flow<T>> light = new ArrayDeque<>();
    private final ArrayDeque<Flow<T>> backlogged = new ArrayDeque<>();
    private boolean backlogsTurn;
    private int size;

    /** Adds an element of a namespace that has {@code inProgress} further ones which were taken but are not finished. */
    public void add(String namespace, T element, int inProgress) {
        Flow<T> flow = flows.get(namespace);
        if (flow == null) {
            flow = new Flow<>(namespace);
            flows.put(namespace, flow);
            light.add(flow);
        }
        flow.elements.add(element);
        flow.hasBacklog |= flow.elements.size() + inProgress > BACKLOG_LENGTH;
        size++;
    }

    /** Removes the next element; null if the queue is empty. */
    public @Nullable T poll() {
        backlogsTurn = !backlogsTurn;
        T next = backlogsTurn && !backlogged.isEmpty() ? null : pollWithoutBacklog();
        return next != null || backlogged.isEmpty() ? next : take(backlogged);
    }

    /** Removes the next element of a namespace without a backlog; null if there is none. */
    public @Nullable T pollWithoutBacklog() {
        while (!light.isEmpty() && light.getFirst().hasBacklog) {
            backlogged.add(light.remove());
        }
        return light.isEmpty() ? null : take(light);
    }

    private T take(ArrayDeque<Flow<T>> round) {
        Flow<T> flow = round.remove();
        T element = flow.elements.remove();
        size--;
        if (flow.elements.isEmpty()) {
            flows.remove(flow.namespace);
        } else {
            round.add(flow);
        }
        return element;
    }

    /** Returns the element of each namespace that has waited longest. */
    public Stream<T> heads() {
        return flows.values().stream().map(flow -> flow.elements.getFirst());
    }

    public int size() {
        return size;
    }

    public void clear() {
        flows.clear();
        light.clear();
        backlogged.clear();
        size = 0;
    }
}
