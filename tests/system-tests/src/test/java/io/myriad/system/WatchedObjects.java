package io.myriad.system;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A client's cache of a collection: one list, then a watch that resumes after each interruption. It notes events that come
 * twice or in the wrong order, and changes of {@link AcknowledgedWrites} that were left out.
 */
final class WatchedObjects<T extends HasMetadata> implements Watcher<T>, AutoCloseable {
    private static final long PAGE = 1_000;

    private record Listed(long version, Map<String, Long> versions) {}

    private final FilterWatchListDeletable<T, ? extends KubernetesResourceList<T>, ?> collection;
    private final Map<String, Long> versions;
    private final Map<String, Long> numbers = new HashMap<>();
    private final List<String> wrong = new CopyOnWriteArrayList<>();
    private final Watch watch;
    private long version;
    private long events;

    WatchedObjects(FilterWatchListDeletable<T, ? extends KubernetesResourceList<T>, ?> collection) {
        this.collection = collection;
        Listed listed = list();
        this.version = listed.version;
        this.versions = listed.versions;
        this.watch = collection.watch(
                new ListOptionsBuilder().withResourceVersion(Long.toString(version)).build(), this);
    }

    /** In pages, as all pods of a large cluster do not fit into a test's heap. */
    private Listed list() {
        Map<String, Long> found = new HashMap<>();
        ListMeta last = new ListMeta();
        do {
            KubernetesResourceList<T> page = collection
                    .list(new ListOptionsBuilder().withLimit(PAGE).withContinue(last.getContinue()).build());
            page.getItems().forEach(object -> found.put(key(object), version(object)));
            last = page.getMetadata();
        } while (last.getContinue() != null && !last.getContinue().isEmpty());
        return new Listed(Long.parseLong(last.getResourceVersion()), found);
    }

    private static String key(HasMetadata object) {
        return object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
    }

    private static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    @Override
    public synchronized void eventReceived(Action action, T object) {
        long seen = version(object);
        if (seen <= version) {
            wrong.add(action + " " + key(object) + " of version " + seen + " after version " + version);
        }
        version = seen;
        events++;
        if (action == Action.DELETED) {
            versions.remove(key(object));
        } else {
            versions.put(key(object), seen);
        }
        if (object instanceof ConfigMap map && AcknowledgedWrites.isCounter(map)) {
            long number = AcknowledgedWrites.numberOf(map);
            Long before = numbers.put(key(map), number);
            if (before != null && number != before + 1) {
                wrong.add(key(map) + " counted " + number + " after " + before);
            }
        }
    }

    @Override
    public void onClose(WatcherException why) {
        wrong.add("the watch ended: " + why);
    }

    synchronized long events() {
        return events;
    }

    private synchronized Map<String, Long> versions() {
        return Map.copyOf(versions);
    }

    /** Fails unless every change was heard of once, and the cache becomes what a consistent list says. */
    void assertComplete() {
        Await.until("the cache is what a list says", TestCluster.PATIENCE,
                () -> !wrong.isEmpty() || list().versions.equals(versions()));
        assertThat(wrong).isEmpty();
    }

    @Override
    public void close() {
        watch.close();
    }
}
