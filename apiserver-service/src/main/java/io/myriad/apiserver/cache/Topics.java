package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;

/**
 * Maps events to the watches that they concern. A watch subscribes to the narrowest topic of its selection: a field
 * value, an object, a name, a namespace, or all events.
 *
 * <p>Watches subscribe on any thread through {@link #registry}; the writer has maps of its own, which it updates from
 * a queue at both ends of a batch. A watch that subscribes during a batch is woken after it, because the batch's
 * events may already have passed its topic; one that subscribes after the batch reads the published snapshot itself.
 */
final class Topics {
    private final Indexer indexer;
    private final @Nullable String field;
    private final CopyOnWriteArrayList<CacheCursor> unselective = new CopyOnWriteArrayList<>();
    private final ConcurrentHashMap<Topic.Key, Topic> registry = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<Topic> added = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Topic> abandoned = new ConcurrentLinkedQueue<>();

    private final Map<String, Topic> byNamespace = new HashMap<>();
    private final Map<String, Topic> byName = new HashMap<>();
    private final Map<String, Topic> byObject = new HashMap<>();
    private final Map<String, Topic> byField = new HashMap<>();
    private final List<Topic> touched = new ArrayList<>();

    /**
     * @param indexer extracts the field from objects
     * @param field the selectable field by which watches are indexed, or null
     */
    Topics(Indexer indexer, @Nullable String field) {
        this.indexer = indexer;
        this.field = field;
    }

    /** Returns the narrowest topic for a selection, or null if the watch needs all events. */
    Topic.@Nullable Key keyFor(SelectionFilter filter) {
        String value = field == null ? null : filter.requiredValue(field);
        if (value != null) {
            return new Topic.Key(Topic.Attribute.FIELD, value);
        }
        String name = filter.name();
        if (name != null) {
            return filter.namespace().isEmpty()
                    ? new Topic.Key(Topic.Attribute.NAME, name)
                    : new Topic.Key(Topic.Attribute.OBJECT, filter.namespace() + "/" + name);
        }
        return filter.namespace().isEmpty() ? null : new Topic.Key(Topic.Attribute.NAMESPACE, filter.namespace());
    }

    /** Returns the {@link Fingerprint} bits that every event matching a selection contains. */
    long fingerprintOf(SelectionFilter filter) {
        String value = field == null ? null : filter.requiredValue(field);
        String name = filter.name();
        return (value == null ? Fingerprint.NONE : Fingerprint.of(value))
                | (name == null ? Fingerprint.NONE : Fingerprint.of(name))
                | (filter.namespace().isEmpty() ? Fingerprint.NONE : Fingerprint.of(filter.namespace()));
    }

    /** Subscribes a watch. Returns its topic, or null if it receives all events. */
    @Nullable
    Topic subscribe(CacheCursor cursor, Topic.@Nullable Key key) {
        if (key == null) {
            unselective.add(cursor);
            return null;
        }
        return registry.compute(key, (same, existing) -> {
            Topic topic = existing;
            if (topic == null) {
                topic = new Topic(key);
                added.add(topic);
            }
            topic.cursors().add(cursor);
            return topic;
        });
    }

    void unsubscribe(CacheCursor cursor, @Nullable Topic topic) {
        if (topic == null) {
            unselective.remove(cursor);
            return;
        }
        topic.cursors().remove(cursor);
        if (topic.cursors().isEmpty()) {
            abandoned.add(topic);
        }
    }

    /** Returns the number of topics, including those without watches. */
    int size() {
        return registry.size();
    }

    /** Removes topics without a watch. Writer only. */
    void trim() {
        Topic topic;
        while ((topic = abandoned.poll()) != null) {
            registry.computeIfPresent(topic.key(), (key, registered) -> {
                if (registered.cursors().isEmpty()) {
                    added.add(registered);
                    return null;
                }
                return registered;
            });
        }
    }

    /** Starts a batch whose first event has this sequence number. Writer only. */
    void begin(long nextSequence) {
        Topic topic;
        while ((topic = added.poll()) != null) {
            adopt(topic, nextSequence);
        }
    }

    private void adopt(Topic topic, long nextSequence) {
        Map<String, Topic> map = switch (topic.key().attribute()) {
            case NAMESPACE -> byNamespace;
            case NAME -> byName;
            case OBJECT -> byObject;
            case FIELD -> byField;
        };
        // A topic is queued before its subscriber has registered it. Unlike get, this waits for the subscriber.
        if (registry.computeIfPresent(topic.key(), (key, registered) -> registered) == topic) {
            if (map.put(topic.key().value(), topic) != topic) {
                topic.coverFrom(nextSequence);
            }
        } else {
            map.remove(topic.key().value(), topic);
        }
    }

    /** Appends an event to its topics and returns its {@link Fingerprint}. Writer only. */
    long append(CacheEvent event) {
        CachedObject object = event.object();
        if (!byNamespace.isEmpty()) {
            touch(byNamespace.get(object.namespace()), event);
        }
        if (!byName.isEmpty()) {
            touch(byName.get(object.name()), event);
        }
        if (!byObject.isEmpty()) {
            touch(byObject.get(object.namespace() + "/" + object.name()), event);
        }
        return Fingerprint.of(object.namespace()) | Fingerprint.of(object.name())
                | appendByField(event.before(), event) | appendByField(event.after(), event);
    }

    private long appendByField(@Nullable CachedObject version, CacheEvent event) {
        if (field == null || version == null) {
            return Fingerprint.NONE;
        }
        if (version instanceof CachedObject.Unreadable) {
            byField.values().forEach(topic -> touch(topic, event));
            return Fingerprint.ALL;
        }
        String value = indexer.field(version, field);
        touch(byField.get(value), event);
        return Fingerprint.of(value);
    }

    private void touch(@Nullable Topic topic, CacheEvent event) {
        if (topic != null && topic.append(event.sequence())) {
            touched.add(topic);
        }
    }

    /** Publishes the batch's events in their topics; before the state is published. Writer only. */
    void publish() {
        for (int i = 0; i < touched.size(); i++) {
            touched.get(i).publish();
        }
    }

    /** Drops a batch that cannot be finished. Writer only. */
    void discard() {
        touched.forEach(Topic::discard);
        touched.clear();
    }

    /** Notifies the watches that the batch may affect, after the snapshot is published. Writer only. */
    void wake(long nextSequence) {
        for (int i = 0; i < touched.size(); i++) {
            wake(touched.get(i).cursors());
        }
        touched.clear();
        wake(unselective);
        Topic topic;
        while ((topic = added.poll()) != null) {
            adopt(topic, nextSequence);
            wake(topic.cursors());
        }
    }

    /** Notifies all watches after the cache was reinitialized or closed. */
    void wakeAll() {
        wake(unselective);
        registry.values().forEach(topic -> wake(topic.cursors()));
    }

    private static void wake(CopyOnWriteArrayList<CacheCursor> cursors) {
        for (CacheCursor cursor : cursors) {
            cursor.wake();
        }
    }
}
