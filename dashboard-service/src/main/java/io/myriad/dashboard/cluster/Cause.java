package io.myriad.dashboard.cluster;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.api.codec.ObjectView;

/**
 * Why pods or a workload are not healthy.
 *
 * @param reason a word such as {@code OOMKilled}
 * @param pods the number of pods with this reason; 0 if it is about the workload itself
 */
public record Cause(String reason, String message, long pods) {
    private static final int MESSAGE_LENGTH_MAX = 400;

    public Cause {
        message = message.length() > MESSAGE_LENGTH_MAX ? message.substring(0, MESSAGE_LENGTH_MAX) + "…" : message;
    }

    /** Reads a condition or a state that has a reason and a message. */
    static Cause of(ObjectView state, String defaultReason, long pods) {
        String reason = state.at("reason").text();
        return new Cause(reason.isEmpty() ? defaultReason : reason, state.at("message").text(), pods);
    }

    /** Merges the causes of each reason into one with their commonest message. The commonest reason is first. */
    static List<Cause> ranked(Stream<Cause> causes) {
        // A pod alternates between ErrImagePull and ImagePullBackOff, so they are counted together.
        return causes.collect(Collectors.groupingBy(cause -> cause.reason.replace("ErrImagePull", "ImagePullBackOff"),
                Collectors.toMap(cause -> cause, Cause::pods, Long::sum))).values().stream().map(Cause::merged)
                .sorted(Comparator.comparingLong(Cause::pods).reversed().thenComparing(Cause::reason)).toList();
    }

    private static Cause merged(Map<Cause, Long> pods) {
        Cause commonest = Collections.max(pods.entrySet(),
                Map.Entry.<Cause, Long>comparingByValue().thenComparing(entry -> entry.getKey().message)).getKey();
        String prefix = pods.size() > 1 && !commonest.message.isEmpty() ? "e.g. " : "";
        return new Cause(commonest.reason, prefix + commonest.message,
                pods.values().stream().mapToLong(Long::longValue).sum());
    }

    String text() {
        return reason + (pods > 1 ? " (" + pods + " pods)" : "") + (message.isEmpty() ? "" : ": " + message);
    }
}
