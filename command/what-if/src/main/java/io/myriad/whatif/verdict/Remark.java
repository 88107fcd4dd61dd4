package io.myriad.whatif.verdict;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.analysis.Workload;
import io.myriad.control.informer.ObjectKey;

/**
 * A sentence, and the things that it is about.
 *
 * @param subjects sorted; empty if the sentence stands alone
 */
public record Remark(String text, List<String> subjects) {
    /** The number of subjects in a line of text. */
    public static final int SHOWN_MAX = 5;

    Remark(String text) {
        this(text, List.of());
    }

    /** Returns a remark about some things, or nothing if there are none. */
    static Optional<Remark> about(String text, Stream<?> things) {
        return Optional.of(new Remark(text, names(things))).filter(remark -> !remark.subjects.isEmpty());
    }

    /** Lists the first few of some things. */
    static String examples(Stream<?> things) {
        List<String> all = names(things);
        return String.join(", ", all.subList(0, Math.min(all.size(), SHOWN_MAX)))
                + (all.size() > SHOWN_MAX ? " and " + (all.size() - SHOWN_MAX) + " more" : "");
    }

    private static List<String> names(Stream<?> things) {
        return things.map(thing -> thing instanceof Workload workload
                ? workload.kind() + " " + new ObjectKey(workload.namespace(), workload.name())
                : thing.toString()).distinct().sorted().toList();
    }

    /** Returns the sentence in one line, with the first few subjects. */
    @JsonValue
    @Override
    public String toString() {
        return subjects.isEmpty() ? text : text + ": " + examples(subjects.stream());
    }
}
