package io.myriad.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

import io.myriad.local.settings.Durations;
import io.myriad.terminal.UserError;

/** A numeric parameter of a load. */
public enum LoadOption {
    PODS(0, 1_000_000, "number of pods to create"),
    APPS(1, 1_000_000, "number of values of the 'app' label over which the pods are spread"),
    NODES(0, 100_000, "number of nodes to create, over which the pods are spread"),
    LEASES(0, 100_000, "number of leases to create"),
    EVENTS(0, 1_000_000, "number of events to create"),
    CONFIGMAPS(0, 1_000_000, "number of ConfigMaps to create"),
    OBJECTS(1, 10_000_000, "number of custom resources to create"),
    TOTAL(0, 10_000_000, "number of objects in the cluster, which ConfigMaps make up after the pods are ready"),
    PADDING(0, 1 << 20, "bytes of padding in each pod and ConfigMap"),
    DEPLOYMENTS(1, 10_000, "number of Deployments to create"),
    REPLICAS(1, 100_000, "number of pods of each Deployment"),
    TEAMS(2, 5_000, "number of teams, each with a namespace and 200 pods"),
    LISTS(1, 10_000, "number of list requests in each format, or of runs of kubectl"),
    ROUNDS(1, 1_000, "number of rounds of all loads"),
    RATE(1, 20_000, "operations per second"),
    WATCHES(1, 20_000, "number of concurrent watches"),
    CLIENTS(1, 20_000, "number of clients in a storm, each with a connection"),
    CONNECTIONS(1, 1_000, "number of connections to the API server"),
    DURATION(1, Duration.ofHours(24).toMillis(), "duration of the measurement, such as 30s"),
    TIMEOUT(1, Duration.ofHours(24).toMillis(), "time limit for each phase, such as for all pods to become ready"),
    SETTLE(1, Duration.ofHours(24).toMillis(), "time limit for the number of Events to stop growing"),
    LINGER(1, Duration.ofHours(24).toMillis(),
            "how long to wait for late effects: after the last process is ready, a zone is NotReady, a deletion, or a storm"),
    WARMUP(1, Duration.ofHours(24).toMillis(), "time for which Myriad gets all requests before any is measured"),
    COMPACTION(1, Duration.ofHours(24).toMillis(),
            "with --shape production: time limit for compacting and defragmenting a local store");

    private final long min;
    private final long max;
    private final String description;

    LoadOption(long min, long max, String description) {
        this.min = min;
        this.max = max;
        this.description = description;
    }

    /** Returns the flag, including its dashes. */
    public String flag() {
        return "--" + key();
    }

    /** Returns the name without dashes. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the help text. */
    public String description() {
        return description;
    }

    /** Returns the placeholder for the value in help texts. */
    public String placeholder() {
        return isDuration() ? "DURATION" : "N";
    }

    /**
     * Parses the flag's value. A duration is returned in milliseconds.
     *
     * @throws UserError if it is invalid or out of range
     */
    public long parse(String text) {
        Optional<Long> value = isDuration() ? Durations.parse(text).map(Duration::toMillis) : number(text);
        return value.filter(number -> number >= min && number <= max).orElseThrow(() -> new UserError(
                flag() + ": '" + text + "' is not " + (isDuration()
                        ? "a duration up to 24h, such as 30s"
                        : "a number from " + min + " to " + max)));
    }

    private boolean isDuration() {
        return this == DURATION || this == TIMEOUT || this == SETTLE || this == LINGER || this == COMPACTION
                || this == WARMUP;
    }

    private static Optional<Long> number(String text) {
        return text.matches("[0-9]{1,9}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }
}
