package io.myriad.hollow.pod;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.Reference;
import io.myriad.hollow.preflight.ObjectKeys;
import io.myriad.hollow.time.TimingWheel;

/**
 * Checks whether the objects that pods reference exist. Each result is cached for a few seconds and shared by all pods,
 * except that nodes in Kubemark mode have their own Secrets and ConfigMaps. Confined to the {@code NodeLoop} thread.
 */
final class ReferencedObjects {
    private static final Logger log = LoggerFactory.getLogger(ReferencedObjects.class);
    /** Maximum number of cached objects. */
    private static final int KNOWN_MAX = 4_096;
    private static final long FRESH_MILLIS = 10_000;
    /** Missing objects and unbound claims are cached only briefly, since they may change soon. */
    private static final long MISSING_MILLIS = 1_000;
    private static final int ALL_NODES = -1;

    /** @param node the index of the node for which the object was read, or {@link #ALL_NODES} */
    private record Key(int node, ObjectName object) {}

    /** The cached lookup result of an object, and the callbacks waiting for it. */
    private static final class Entry {
        private final List<Runnable> waiting = new ArrayList<>(1);
        private boolean reading;
        private int code;
        private ObjectKeys keys = ObjectKeys.of();
        private String exclusiveVolume = "";
        private boolean unbound;
        private long freshUntil = Long.MIN_VALUE;
    }

    /** Not a Caffeine cache: an entry that is being read holds the waiting pods and must not be evicted. */
    private final Map<Key, Entry> known = new LinkedHashMap<>(16, 0.75f, true);
    private final PodApi api;
    private final TimingWheel wheel;
    private final boolean kubemark;
    private boolean warned;

    ReferencedObjects(PodApi api, TimingWheel wheel, boolean kubemark) {
        this.api = api;
        this.wheel = wheel;
        this.kubemark = kubemark;
    }

    private Key key(int node, ObjectName object) {
        return new Key(kubemark && object.kind().isWatched() ? node : ALL_NODES, object);
    }

    /** Calls back, possibly later, with the kubelet's message for the first unresolved reference, or else empty. */
    void check(int node, List<Reference> references, Consumer<String> then) {
        check(node, references, 0, then);
    }

    private void check(int node, List<Reference> references, int first, Consumer<String> then) {
        for (int i = first; i < references.size(); i++) {
            int index = i;
            Reference reference = references.get(index);
            if (!ObjectName.isPossible(reference.object().name())) {
                then.accept(reference.missingObject());
                return;
            }
            Entry entry = known.computeIfAbsent(key(node, reference.object()), added -> new Entry());
            if (entry.reading || entry.freshUntil <= wheel.millis()) {
                entry.waiting.add(() -> check(node, references, index, then));
                read(node, reference.object(), entry);
                return;
            }
            if (entry.code == 404) {
                then.accept(reference.missingObject());
                return;
            }
            if (entry.unbound) {
                then.accept(reference.unboundClaim());
                return;
            }
            if (entry.code == 200 && !reference.isSatisfiedBy(entry.keys)) {
                then.accept(reference.missingKey());
                return;
            }
        }
        then.accept("");
    }

    /**
     * Returns a claim's volume if it can be attached to only one node at a time, otherwise empty; null if the claim is
     * not cached.
     */
    @Nullable
    String exclusiveVolume(ObjectName claim) {
        Entry entry = known.get(new Key(ALL_NODES, claim));
        return entry == null || entry.code == 0 ? null : entry.exclusiveVolume;
    }

    /** See {@link SyncPass#hasUnfitValue}. */
    boolean hasUnfitValue(int node, List<Reference> references) {
        for (int i = 0; i < references.size(); i++) {
            Reference reference = references.get(i);
            Entry entry = known.get(key(node, reference.object()));
            Set<String> unfit = entry == null ? Set.of() : entry.keys.unfit();
            if (reference.key().isEmpty() ? !unfit.isEmpty() : unfit.contains(reference.key())) {
                return true;
            }
        }
        return false;
    }

    private void read(int node, ObjectName object, Entry entry) {
        if (!entry.reading) {
            entry.reading = true;
            forget();
            try {
                api.readObject(node, object);
            } catch (RuntimeException | Error e) {
                log.error("Failed to request {} {}/{}, retrying", object.kind().text, object.namespace(), object.name(),
                        e);
                wheel.after(MISSING_MILLIS, () -> api.readObject(node, object));
            }
        }
    }

    private void forget() {
        var eldest = known.values().iterator();
        while (known.size() > KNOWN_MAX && eldest.hasNext()) {
            if (!eldest.next().reading) {
                eldest.remove();
            }
        }
    }

    /** Handles the result of reading an object. */
    void read(NodeInput.ObjectRead read) {
        Entry entry = known.get(key(read.node(), read.object()));
        if (entry == null) {
            return;
        }
        if (read.code() != 200 && read.code() != 403 && read.code() != 404) {
            wheel.after(MISSING_MILLIS, () -> api.readObject(read.node(), read.object()));
            return;
        }
        if (read.code() == 403 && !warned) {
            warned = true;
            log.warn("Not allowed to get {} {}/{}, starting pods without checking the objects they reference",
                    read.object().kind().text, read.object().namespace(), read.object().name());
        }
        entry.reading = false;
        entry.code = read.code();
        entry.keys = read.keys();
        entry.exclusiveVolume = read.exclusiveVolume();
        entry.unbound = read.unbound();
        entry.freshUntil = wheel.millis() + (read.code() == 404 || read.unbound() ? MISSING_MILLIS : FRESH_MILLIS);
        List<Runnable> waiting = List.copyOf(entry.waiting);
        entry.waiting.clear();
        waiting.forEach(Runnable::run);
    }
}
