package io.myriad.whatif.manifest;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.analysis.Workload;

/**
 * Something that does not work, although no pod shows it.
 *
 * @param subject what distinguishes it from other breakages of the object
 */
public record Breakage(Kind kind, Workload object, @JsonIgnore String subject, String cause) {
    /** What does not work. */
    public enum Kind {
        /** A Service selects no pod, and no workload would create one. */
        SELECTS_NOTHING,
        /** No endpoint of a Service has its named target port. */
        NO_PORT,
        /** An Ingress names a Service that the copy lacks. */
        NO_SERVICE,
        /** An Ingress names a port that its Service lacks. */
        NO_SERVICE_PORT,
        /** The next pod of a workload would be refused, or would not start. */
        NOT_REPLACEABLE;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the breakages that were not there before. */
    public static List<Breakage> added(List<Breakage> before, List<Breakage> after) {
        Set<Breakage> old = before.stream().map(Breakage::withoutCause).collect(Collectors.toSet());
        return after.stream().filter(one -> !old.contains(one.withoutCause())).distinct()
                .sorted(Comparator.comparing(Breakage::object).thenComparing(Breakage::cause)).toList();
    }

    private Breakage withoutCause() {
        return new Breakage(kind, object, subject, "");
    }
}
