package io.myriad.control.informer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ClientTimer;
import io.myriad.control.client.Selection;

/**
 * Creates informers and shares their watches: specs that differ only in extractor or indexes use the same watch.
 * Informers are declared first, then {@link #start} starts those that are not running yet. Thread-safe.
 */
public final class InformerFactory implements AutoCloseable {
    /** The first and the longest backoff of client-go's reflectors. */
    private static final int REFLECTOR_BACKOFF_MILLIS = 800;
    private static final int REFLECTOR_BACKOFF_MAX_MILLIS = 30_000;
    /** The longest backoff during an outage, so that the informers of a service resume soon after it, and together. */
    private static final int OUTAGE_BACKOFF_MAX_MILLIS = 4_000;
    /** How long all informers must have been failing before {@link #isBlind}. */
    static final Duration BLIND_AFTER = Duration.ofSeconds(10);
    private static final int NAMED_RESOURCES_MAX = 3;

    private record Source(GroupVersionResource resource, String namespace, Selection selection) {}

    private record Member(Informer<?> informer, Reflector reflector, List<Meter> meters) {}

    /**
     * A resource with an informer that has not synced.
     *
     * @param objects the number of objects listed so far
     * @param rejection the server's last error; null if there is none
     */
    public record Unsynced(String resource, int objects, @Nullable String rejection, boolean unreadable) {
        public Unsynced(String resource, int objects, @Nullable String rejection) {
            this(resource, objects, rejection, false);
        }
    }

    private final ApiClient client;
    private final VersionQuery versions;
    /** The query for the collections of all namespaces, which several factories may share. */
    private final VersionQuery clusterVersions;
    private final MeterRegistry registry;
    private final Reflector.Timing timing;
    private final Map<InformerSpec<?>, Member> members = new HashMap<>();
    private final Map<Source, Reflector> pending = new HashMap<>();

    private volatile FailureListener failures = (resource, key, failure) -> {};
    private volatile boolean closed;
    private long created;

    public InformerFactory(ApiClient client, MeterRegistry registry) {
        this(client, null, registry, System::nanoTime, () -> ThreadLocalRandom.current().nextLong(), 100,
                REFLECTOR_BACKOFF_MAX_MILLIS, OUTAGE_BACKOFF_MAX_MILLIS);
    }

    /** Creates a factory whose backoff after failed lists and watches grows up to the given time, in an outage too. */
    public InformerFactory(ApiClient client, MeterRegistry registry, Duration backoffMax) {
        this(client, registry, System::nanoTime, () -> ThreadLocalRandom.current().nextLong(), 100,
                backoffMax.toMillis());
    }

    InformerFactory(ApiClient client, MeterRegistry registry, LongSupplier nanoTime, RandomGenerator random,
            long backoffFirstMillis, long backoffMaxMillis) {
        this(client, null, registry, nanoTime, random, backoffFirstMillis, backoffMaxMillis, backoffMaxMillis);
    }

    private InformerFactory(ApiClient client, @Nullable VersionQuery clusterVersions, MeterRegistry registry,
            LongSupplier nanoTime, RandomGenerator random, long backoffFirstMillis, long backoffMaxMillis,
            long outageMaxMillis) {
        this.client = client;
        this.versions = new VersionQuery(client);
        this.clusterVersions = clusterVersions == null ? versions : clusterVersions;
        this.registry = registry;
        this.timing = new Reflector.Timing(nanoTime, random, this::after, backoffFirstMillis, backoffMaxMillis,
                outageMaxMillis);
    }

    /**
     * Returns a factory for another client, with the backoff of client-go's reflectors. Before a watch of all namespaces
     * resumes, this factory's client reads the server's resource version, once for all watches that broke together.
     */
    public InformerFactory sibling(ApiClient other) {
        return new InformerFactory(other, clusterVersions, registry, timing.nanoTime(), timing.random(),
                REFLECTOR_BACKOFF_MILLIS, REFLECTOR_BACKOFF_MAX_MILLIS, REFLECTOR_BACKOFF_MAX_MILLIS);
    }

    /** Sets the listener for objects that cannot be processed. They are logged in any case. */
    public void onFailure(FailureListener listener) {
        failures = listener;
    }

    /** Returns the shared informer for a spec, creating it on first use. It is inactive until {@link #start}. */
    @SuppressWarnings("unchecked") // the informer stored under a spec was created from that spec
    public synchronized <T> Informer<T> informer(InformerSpec<T> spec) {
        Member known = members.get(spec);
        if (known != null) {
            return (Informer<T>) known.informer;
        }
        Informer<T> informer = new Informer<>(spec,
                (resource, key, failure) -> failures.failed(resource, key, failure));
        ApiPath path = ApiPath.of(spec.resource()).in(spec.namespace());
        Reflector reflector = pending.computeIfAbsent(
                new Source(spec.resource(), spec.namespace(), spec.selection()),
                source -> new Reflector(client, spec.namespace().isEmpty() ? clusterVersions : versions, path,
                        source.selection, timing));
        reflector.add(informer.sink);
        created++;
        Tags tags = Tags.of("resource", spec.resource().groupResource(), "kept", Long.toString(created));
        members.put(spec, new Member(informer, reflector, List.of(
                Gauge.builder("informer_objects", informer, Informer::size).tags(tags).register(registry),
                registry.more().counter("informer_events", tags, informer, Informer::events),
                registry.more().counter("informer_faults", tags, informer, Informer::faults),
                registry.more().counter("informer_lists", tags, reflector.lists, LongAdder::sum),
                registry.more().counter("informer_watches", tags, reflector.watches, LongAdder::sum),
                registry.more().counter("informer_failures", tags, reflector.failures, LongAdder::sum))));
        return informer;
    }

    /** Whether some informer watches the full objects of a resource in all namespaces. */
    public synchronized boolean watchesWhole(GroupVersionResource resource) {
        return members.keySet().stream().anyMatch(spec -> spec.resource().equals(resource)
                && spec.namespace().isEmpty() && spec.selection().equals(Selection.ALL));
    }

    /** Whether an informer has synced, and has caught up since its watch last failed. */
    public synchronized boolean isCurrent(Informer<?> informer) {
        return members.values().stream()
                .anyMatch(member -> member.informer == informer && member.reflector.freshness.isCurrent());
    }

    /** Returns the informers that are not current, and of which the server has rejected a request. */
    public synchronized Set<Informer<?>> rejected() {
        return members.values().stream()
                .filter(member -> member.reflector.rejection() != null && !member.reflector.freshness.isCurrent())
                .<Informer<?>>map(Member::informer).collect(Collectors.toSet());
    }

    /**
     * Whether no server has accepted a list or watch of any synced informer for a long time. The failure of a single
     * resource never counts, even if it is the only one.
     */
    public synchronized boolean isBlind() {
        List<Member> synced = members.values().stream().filter(member -> member.informer.synced().isDone()).toList();
        return synced.stream().allMatch(member -> member.reflector.freshness.failingNanos() >= BLIND_AFTER.toNanos())
                && synced.stream().map(member -> member.informer.resource()).distinct().count() > 1;
    }

    /** Returns the server's error for each resource that cannot be listed or watched, sorted by resource. */
    public synchronized Map<String, String> rejections() {
        Map<String, String> found = new TreeMap<>();
        members.forEach((spec, member) -> {
            String rejection = member.reflector.rejection();
            if (rejection != null && !member.reflector.freshness.isCurrent()) {
                found.put(spec.resource().groupResource(), rejection);
            }
        });
        return found;
    }

    /** Returns the sum of {@link Informer#examined} over all informers. */
    public synchronized long examined() {
        return members.values().stream().mapToLong(member -> member.informer.examined()).sum();
    }

    /** Starts all informers that are not running yet. */
    public void start() {
        List<Reflector> starting;
        synchronized (this) {
            starting = new ArrayList<>(pending.values());
            pending.clear();
        }
        starting.forEach(Reflector::start);
    }

    /** Returns a future that completes when all informers declared so far have synced. */
    public CompletableFuture<Void> allSynced() {
        return allSynced(Set.of());
    }

    /** Like {@link #allSynced()}, but stops waiting for a dispensable resource if one of its objects is unreadable. */
    public synchronized CompletableFuture<Void> allSynced(Set<GroupVersionResource> dispensable) {
        return CompletableFuture.allOf(members.values().stream().map(Member::informer)
                .map(informer -> dispensable.contains(informer.resource())
                        ? CompletableFuture.anyOf(informer.synced(), informer.foundUnreadable)
                        : informer.synced())
                .toArray(CompletableFuture[]::new));
    }

    /** Returns a future that completes when the synced informers have read the changes made during their first lists. */
    public synchronized CompletableFuture<Void> caughtUp() {
        return CompletableFuture.allOf(members.values().stream()
                .map(member -> member.reflector.caughtUp(member.informer::resourceVersion))
                .toArray(CompletableFuture[]::new));
    }

    /** Returns the resources that have not synced, sorted by name. */
    public synchronized List<Unsynced> unsynced() {
        Map<String, Unsynced> found = new TreeMap<>();
        members.forEach((spec, member) -> {
            if (!member.informer.synced().isDone()) {
                String resource = spec.resource().groupResource();
                found.merge(resource, new Unsynced(resource, member.informer.size(), member.reflector.rejection(),
                        !member.informer.readable().isDone()),
                        (one, other) -> one.objects >= other.objects ? one : other);
            }
        });
        return List.copyOf(found.values());
    }

    /** Whether at least one informer has synced. */
    public synchronized boolean anySynced() {
        return members.values().stream().anyMatch(member -> member.informer.synced().isDone());
    }

    /** Returns the number of objects that the informers which have not synced have listed so far. */
    public long listedObjects() {
        return unsynced().stream().mapToLong(Unsynced::objects).sum();
    }

    /** Describes the informers that have not synced, such as {@code listed 1200 objects of nodes, pods}; empty if all have. */
    public Optional<String> syncProgress() {
        List<Unsynced> listed = unsynced();
        if (listed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("listed " + listed.stream().mapToLong(Unsynced::objects).sum() + " objects of "
                + String.join(", ", listed.stream().map(Unsynced::resource).limit(NAMED_RESOURCES_MAX).toList())
                + (listed.size() > NAMED_RESOURCES_MAX ? " and others" : ""));
    }

    /**
     * Returns a future that completes when the informers of unfiltered collections have observed the given versions.
     *
     * @param versions resource versions by group resource, such as {@code replicasets.apps}
     */
    public synchronized CompletableFuture<Void> seen(Map<String, Long> versions) {
        List<CompletableFuture<Void>> seen = new ArrayList<>();
        members.forEach((spec, member) -> {
            Long version = versions.get(spec.resource().groupResource());
            if (version != null && isWhole(spec)) {
                seen.add(member.informer.seen(version));
            }
        });
        CompletableFuture<Void> all = CompletableFuture.allOf(seen.toArray(CompletableFuture[]::new));
        all.whenComplete((done, timeout) -> seen.forEach(one -> one.cancel(false)));
        return all;
    }

    private static boolean isWhole(InformerSpec<?> spec) {
        return spec.namespace().isEmpty() && spec.selection().labelSelector().isEmpty()
                && spec.selection().fieldSelector().isEmpty();
    }

    /** Stops and removes an informer. Its watch ends unless another informer shares it. */
    public void stop(Informer<?> informer) {
        List<Reflector> unused = new ArrayList<>(1);
        synchronized (this) {
            members.values().removeIf(member -> {
                if (member.informer != informer) {
                    return false;
                }
                member.meters.forEach(registry::remove);
                if (!member.reflector.remove(informer.sink)) {
                    unused.add(member.reflector);
                    pending.values().remove(member.reflector);
                }
                return true;
            });
        }
        close(unused);
    }

    private void after(long nanos, Runnable task) {
        if (!closed) {
            var _ = ClientTimer.after(nanos, task);
        }
    }

    @Override
    public void close() {
        List<Reflector> all;
        synchronized (this) {
            closed = true;
            all = members.values().stream().map(Member::reflector).toList();
            members.clear();
        }
        close(all);
    }

    /** Must be called without the lock: it waits for running handlers, which may call this factory. */
    private static void close(List<Reflector> reflectors) {
        reflectors.forEach(Reflector::close);
    }
}
