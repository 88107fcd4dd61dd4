package io.myriad.apiserver.http.call;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Counts the work that the server does for a client. Thread-safe. */
public final class ClientAccount {
    /** The counted quantities. */
    public enum Cost {
        REQUESTS,
        /** The CPU time, which is estimated from samples for short requests. */
        CPU_NANOS,
        /** The bytes of request bodies, response bodies and watch events. */
        BYTES,
        /** The objects that lists have examined, whether or not they matched. */
        SCANNED,
        /** The requests that were answered with 429. */
        REJECTED,
        /** The watches that are open. */
        WATCHES
    }

    /** The number of operations whose costs are known. A further one replaces the cheapest. */
    private static final int MAX_OPERATIONS = 32;

    private final Map<Operation, AtomicLong> operations = new ConcurrentHashMap<>();
    private final Map<Cost, LongAdder> amounts = new EnumMap<>(Cost.class);
    private final @Nullable ClientAccount parent;

    /** Creates an account whose costs also count for the parent, if there is one. */
    public ClientAccount(@Nullable ClientAccount parent) {
        this.parent = parent;
        for (Cost cost : Cost.values()) {
            amounts.put(cost, new LongAdder());
        }
    }

    public void add(Cost cost, long amount) {
        Objects.requireNonNull(amounts.get(cost)).add(amount);
        if (parent != null) {
            parent.add(cost, amount);
        }
    }

    /** Adds the CPU time of an operation. */
    public void addCpu(Operation operation, long nanos) {
        add(Cost.CPU_NANOS, nanos);
        AtomicLong total = operations.get(operation);
        if (total == null) {
            if (operations.size() >= MAX_OPERATIONS) {
                ranked().min(Map.Entry.comparingByValue()).ifPresent(cheapest -> operations.remove(cheapest.getKey()));
            }
            total = operations.computeIfAbsent(operation, _ -> new AtomicLong());
        }
        total.addAndGet(nanos);
    }

    private Stream<Map.Entry<Operation, Long>> ranked() {
        return operations.entrySet().stream().map(entry -> Map.entry(entry.getKey(), entry.getValue().get()));
    }

    /** Returns the operation that has recently taken most CPU time. */
    public Optional<Operation> costliest() {
        return ranked().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Halves the CPU time of all operations, so that earlier ones lose their rank. */
    public void age() {
        operations.values().removeIf(total -> total.updateAndGet(nanos -> nanos / 2) == 0);
    }

    public long amount(Cost cost) {
        return Objects.requireNonNull(amounts.get(cost)).sum();
    }
}
