package io.myriad.controller.resourcequota;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.ClusterInformers;

/** Watches the metadata of the resources that quotas count, for as long as any quota does. Thread-safe. */
final class UsageWatches {
    /** The controller watches pods and Services anyway, and upstream ignores Events. */
    private static final Set<String> SKIPPED = Set.of("pods", "services", "events", "events.events.k8s.io");

    private record Watch(Informer<String> informer, Set<ObjectKey> quotas) {}

    private final ClusterInformers informers;
    private final Consumer<String> recount;
    private final Consumer<String> recountLater;
    private final Map<GroupVersionResource, Watch> watches = new HashMap<>();

    /** The first listener gets the namespaces whose usage may have fallen, and the second those with other changes. */
    UsageWatches(ClusterInformers informers, Consumer<String> recount, Consumer<String> recountLater) {
        this.informers = informers;
        this.recount = recount;
        this.recountLater = recountLater;
    }

    /** Sets the resources that a quota counts; none for a deleted quota. */
    synchronized void set(ObjectKey quota, Collection<GroupVersionResource> counted) {
        counted.stream().filter(resource -> !SKIPPED.contains(resource.groupResource()))
                .forEach(resource -> watches.computeIfAbsent(resource, this::start).quotas.add(quota));
        watches.entrySet().removeIf(entry -> {
            Watch watch = entry.getValue();
            boolean unused = !counted.contains(entry.getKey()) && watch.quotas.remove(quota) && watch.quotas.isEmpty();
            if (unused) {
                informers.stop(watch.informer);
            }
            return unused;
        });
    }

    /** Whether the controller learns of all changes of a counted resource from a watch. */
    synchronized boolean reportsChanges(GroupVersionResource resource) {
        Watch watch = watches.get(resource);
        return watch == null ? resource.equals(Resources.SERVICES) : informers.isCurrent(watch.informer);
    }

    private Watch start(GroupVersionResource resource) {
        Watch watch = new Watch(
                informers.own(InformerSpec.of(resource, object -> object.resourceVersion()).select(Selection.METADATA)),
                ConcurrentHashMap.newKeySet());
        watch.informer.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, String now, boolean initial) {
                recountLater.accept(key.namespace());
            }

            @Override
            public void updated(ObjectKey key, String before, String now) {
                recountLater.accept(key.namespace());
            }

            @Override
            public void deleted(ObjectKey key, String last) {
                recount.accept(key.namespace());
            }
        });
        // An object that is deleted between a count and the initial list causes no event.
        var _ = watch.informer.synced()
                .thenRun(() -> watch.quotas.forEach(quota -> recount.accept(quota.namespace())));
        informers.startNew();
        return watch;
    }
}
