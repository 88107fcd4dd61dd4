package io.myriad.control.events;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/**
 * Correlates events, so that a repeating failure does not flood the API server: an identical event increments a count,
 * many events that differ only in their message are aggregated, and a spam filter drops events from a source that
 * exceeds its rate. Rules and limits match client-go's EventCorrelator.
 *
 * <p>Not thread-safe. Its state is held in bounded caches.
 */
final class EventCorrelator {
    /** Maximum number of entries in each of the caches of events, groups and sources. */
    static final int ENTRIES_MAX = 4096;
    /** The number of distinct messages within the interval from which similar events are aggregated. */
    static final int SIMILAR_MAX = 10;
    static final int SIMILAR_SECONDS = 600;
    /** The spam filter's token bucket for each object and event type: its burst size, and the seconds per new token. */
    static final int BURST = 25;
    static final int REFILL_SECONDS = 300;

    private static final String COMBINED = "(combined from similar events): ";

    /** The action to take for an event. */
    sealed interface Decision {}

    /** Create a new Event. */
    record Create(Observation observation) implements Decision {}

    /** Increment the count of an existing Event. */
    record Count(Observation observation) implements Decision {}

    /** Drop the event, because its source has exceeded the rate limit. */
    record Drop() implements Decision {}

    /**
     * An Event as it is or will be stored.
     *
     * @param name the Event's name
     * @param event the event, whose message may indicate an aggregate
     * @param first when it first occurred
     * @param last when it last occurred
     * @param count the number of occurrences
     */
    record Observation(String name, Event event, Instant first, Instant last, int count) {}

    private record Group(ObjectReference about, String type, String reason, String action) {}

    private record Same(Group group, String message) {}

    private record Similar(Set<String> messages, Instant last) {}

    private record Source(ObjectReference about, String type) {}

    private record Bucket(double tokens, Instant at) {}

    private final Cache<Same, Observation> seen = Caches.withMaximumSize(ENTRIES_MAX);
    private final Cache<Group, Similar> similar = Caches.withMaximumSize(ENTRIES_MAX);
    private final Cache<Source, Bucket> buckets = Caches.withMaximumSize(ENTRIES_MAX);

    /** Correlates an event that occurred at the given time. */
    Decision observe(Event event, Instant now) {
        ObjectReference about = anyVersion(event.about());
        Group group = new Group(about, event.type(), event.reason(), event.action());
        Event shown = combine(group, event, now);
        // An aggregate has its own key, regardless of its latest message.
        Same key = new Same(group, shown == event ? event.message() : COMBINED);
        Observation before = seen.getIfPresent(key);
        Observation observation = before == null
                ? new Observation(name(event.about(), now), shown, now, now, 1)
                : new Observation(before.name, shown, before.first, now, before.count + 1);
        seen.put(key, observation);
        if (!admit(new Source(about, event.type()), now)) {
            return new Drop();
        }
        return before == null ? new Create(observation) : new Count(observation);
    }

    private Event combine(Group group, Event event, Instant now) {
        Similar known = similar.getIfPresent(group);
        if (known == null || now.isAfter(known.last.plusSeconds(SIMILAR_SECONDS))) {
            known = new Similar(new HashSet<>(), now);
        }
        boolean full = known.messages.size() >= SIMILAR_MAX - 1 && !known.messages.contains(event.message());
        if (!full) {
            known.messages.add(event.message());
        }
        similar.put(group, new Similar(known.messages, now));
        return full
                ? new Event(event.about(), event.related(), event.warning(), event.reason(), event.action(),
                        COMBINED + event.message())
                : event;
    }

    private boolean admit(Source source, Instant now) {
        Bucket before = buckets.getIfPresent(source);
        double tokens = BURST;
        if (before != null) {
            double refilled = (now.toEpochMilli() - before.at.toEpochMilli()) / 1000.0 / REFILL_SECONDS;
            tokens = Math.min(BURST, before.tokens + Math.max(0, refilled));
        }
        boolean admitted = tokens >= 1;
        buckets.put(source, new Bucket(admitted ? tokens - 1 : tokens, now));
        return admitted;
    }

    /** Names an Event as client-go does: the object's name and the time in hexadecimal nanoseconds. */
    private static String name(ObjectReference about, Instant now) {
        return about.name() + "." + Long.toHexString(now.getEpochSecond() * 1_000_000_000L + now.getNano());
    }

    private static ObjectReference anyVersion(ObjectReference about) {
        return new ObjectReference(about.apiVersion(), about.kind(), about.namespace(), about.name(), about.uid(), "",
                about.fieldPath());
    }
}
