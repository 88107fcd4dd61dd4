package io.myriad.apiserver.http.metrics;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.ClientAccount.Cost;
import io.myriad.apiserver.http.call.Operation;

/**
 * The accounts of the largest clients. Thread-safe.
 *
 * <p>When the table is full, a new client replaces the smallest one and inherits its weight, as in the Space-Saving
 * algorithm. So a large client stays however many small ones there are, and a new one has time to grow.
 */
public final class TopClients {
    static final int CLIENTS_MAX = 128;
    private static final int NAME_LENGTH_MAX = 160;
    private static final String NODE_PREFIX = "system:node:";
    private static final String NODES = NODE_PREFIX + "*";
    /** Rates are averages since the oldest sample, which is about a minute old. */
    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SAMPLES_MAX = 6;
    /** The numbers of bytes, of scanned objects and of nanoseconds that weigh as much as one request. */
    private static final long BYTES_PER_REQUEST = 16 << 10;
    private static final long OBJECTS_PER_REQUEST = 500;
    private static final long NANOS_PER_REQUEST = 100_000;

    /**
     * The costs of a client over the last minute, and its open watches.
     *
     * @param costliest the operation that took most of its CPU time; null if none was timed
     */
    public record Usage(String user, String userAgent, double requestsPerSecond, double bytesPerSecond,
            double scannedPerSecond, double rejectedPerSecond, long watches, double cpuCores,
            @Nullable Operation costliest) {}

    /**
     * The costs of a server's clients.
     *
     * @param requests the number of requests since the server has started
     * @param rejected the number of those that were answered with 429
     * @param others the sum of unauthenticated requests and of the clients that are not listed
     */
    public record Report(long requests, long rejected, long watches, List<Usage> clients, Usage others) {}

    private record Client(String user, String userAgent) {}

    private record Slot(ClientAccount account, long inheritedWeight) {
        long weight() {
            return inheritedWeight + account.amount(Cost.REQUESTS) + account.amount(Cost.BYTES) / BYTES_PER_REQUEST
                    + account.amount(Cost.SCANNED) / OBJECTS_PER_REQUEST
                    + account.amount(Cost.CPU_NANOS) / NANOS_PER_REQUEST;
        }
    }

    private record Sample(long nanos, Map<ClientAccount, Map<Cost, Long>> amounts) {
        long growth(ClientAccount account, Cost cost) {
            return account.amount(cost) - amounts.getOrDefault(account, Map.of()).getOrDefault(cost, 0L);
        }
    }

    private final ClientAccount total = new ClientAccount(null);
    private final Map<Client, Slot> slots = new ConcurrentHashMap<>();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private volatile long nextSampleNanos;

    public TopClients(long nowNanos) {
        nextSampleNanos = nowNanos;
        sampleIfDue(nowNanos);
    }

    /** Returns the account for requests whose client is unknown. */
    public ClientAccount unattributed() {
        return total;
    }

    /** Returns the account of a client. All kubelets count as one user. */
    public ClientAccount account(String user, String userAgent, long nowNanos) {
        if (nowNanos - nextSampleNanos >= 0) {
            sampleIfDue(nowNanos);
        }
        Client client = new Client(user.startsWith(NODE_PREFIX) ? NODES : truncate(user), truncate(userAgent));
        Slot slot = slots.get(client);
        return (slot == null ? admit(client) : slot).account;
    }

    public synchronized Report report(long nowNanos) {
        sampleIfDue(nowNanos);
        Sample since = samples.getFirst();
        double seconds = Math.max(1, (nowNanos - since.nanos) / 1e9);
        // The total is read first, so that concurrent requests of listed clients do not count for the others.
        Usage others = usage(new Client("", ""), null, seconds, cost -> Math.max(0, since.growth(total, cost)
                - slots.values().stream().mapToLong(slot -> since.growth(slot.account, cost)).sum()));
        List<Usage> clients = slots.entrySet().stream()
                .map(entry -> usage(entry.getKey(), entry.getValue().account.costliest().orElse(null), seconds,
                        cost -> since.growth(entry.getValue().account, cost)))
                .toList();
        return new Report(total.amount(Cost.REQUESTS), total.amount(Cost.REJECTED), total.amount(Cost.WATCHES), clients,
                others);
    }

    /** Returns the CPU time that each listed user has cost since it was listed. */
    public Map<String, Long> cpuNanos() {
        return slots.entrySet().stream().collect(Collectors.toMap(entry -> entry.getKey().user,
                entry -> entry.getValue().account.amount(Cost.CPU_NANOS), Long::sum));
    }

    private static Usage usage(Client client, @Nullable Operation costliest, double seconds,
            ToLongFunction<Cost> amounts) {
        return new Usage(client.user, client.userAgent, amounts.applyAsLong(Cost.REQUESTS) / seconds,
                amounts.applyAsLong(Cost.BYTES) / seconds, amounts.applyAsLong(Cost.SCANNED) / seconds,
                amounts.applyAsLong(Cost.REJECTED) / seconds, amounts.applyAsLong(Cost.WATCHES),
                amounts.applyAsLong(Cost.CPU_NANOS) / 1e9 / seconds, costliest);
    }

    private synchronized Slot admit(Client client) {
        long weight = slots.size() < CLIENTS_MAX || slots.containsKey(client) ? 0 : evictSmallest();
        return slots.computeIfAbsent(client, _ -> new Slot(new ClientAccount(total), weight));
    }

    private long evictSmallest() {
        Slot smallest = Collections.min(slots.values(), Comparator.comparingLong(Slot::weight));
        slots.values().remove(smallest);
        return smallest.weight();
    }

    private synchronized void sampleIfDue(long nowNanos) {
        if (nowNanos - nextSampleNanos < 0) {
            return;
        }
        nextSampleNanos = nowNanos + SAMPLE_INTERVAL_NANOS;
        slots.values().forEach(slot -> slot.account.age());
        samples.addLast(new Sample(nowNanos, Stream.concat(Stream.of(total), slots.values().stream().map(Slot::account))
                .collect(Collectors.toMap(account -> account, TopClients::counters))));
        if (samples.size() > SAMPLES_MAX) {
            samples.removeFirst();
        }
    }

    /** Leaves out the watches, whose current number is reported instead of a rate. */
    private static Map<Cost, Long> counters(ClientAccount account) {
        return Stream.of(Cost.values()).filter(cost -> cost != Cost.WATCHES)
                .collect(Collectors.toMap(cost -> cost, account::amount));
    }

    private static String truncate(String name) {
        return name.length() <= NAME_LENGTH_MAX ? name : name.substring(0, NAME_LENGTH_MAX);
    }
}
