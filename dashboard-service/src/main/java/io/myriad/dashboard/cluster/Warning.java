package io.myriad.dashboard.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Index;

/**
 * An Event with a cause that the status of its object lacks.
 *
 * @param uid that of the object, so that a successor of the same name does not inherit the Event
 * @param time when it last occurred, in milliseconds since the epoch
 */
public record Warning(String uid, Topic topic, long time, String reason, String message) {
    static final Index<Warning> BY_UID = new Index<>("uid", (_, warning) -> List.of(warning.uid));
    /** Leaves out the most numerous warnings, which only repeat a status. */
    static final Selection SELECTION = Selection
            .fields("type=Warning,reason!=FailedScheduling,reason!=BackOff,reason!=NodeNotReady");

    /** What has failed. */
    public enum Topic {
        CREATION, SANDBOX, READINESS_PROBE, STARTUP_PROBE, LIVENESS_PROBE
    }

    /** Finds the warnings about objects. */
    interface Source {
        List<Warning> about(String uid);

        default Optional<Warning> latest(String uid, Set<Topic> topics, long since) {
            List<Warning> all = topics.isEmpty() ? List.of() : about(uid);
            return all.isEmpty()
                    ? Optional.empty()
                    : all.stream().filter(one -> topics.contains(one.topic) && one.time >= since)
                            .max(Comparator.comparingLong(Warning::time));
        }
    }

    /** Returns null for an Event that explains nothing. */
    static @Nullable Warning of(ApiObject object) {
        ObjectView event = Views.of(object);
        Cause cause = Cause.of(event, "", 0);
        Topic topic = switch (cause.reason()) {
            case "FailedCreate" -> Topic.CREATION;
            case "FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox", "NetworkNotReady",
                    "FailedPrepareDynamicResources" ->
                Topic.SANDBOX;
            case "Unhealthy" -> probe(cause.message());
            default -> null;
        };
        return topic == null
                ? null
                : new Warning(event.at("involvedObject").at("uid").text(), topic, lastTime(event), cause.reason(),
                        cause.message().strip());
    }

    /** Returns when an Event last occurred, in milliseconds since the epoch. */
    public static long lastTime(ObjectView event) {
        return Stream.of(event.at("series").at("lastObservedTime"), event.at("lastTimestamp"), event.at("eventTime"),
                event.at("metadata").at("creationTimestamp"))
                .mapToLong(Views::millis).filter(time -> time > 0).findFirst().orElse(0);
    }

    private static Topic probe(String message) {
        if (message.startsWith("Liveness")) {
            return Topic.LIVENESS_PROBE;
        }
        return message.startsWith("Startup") ? Topic.STARTUP_PROBE : Topic.READINESS_PROBE;
    }
}
