package io.myriad.whatif.verdict;

import java.util.function.Predicate;

import io.myriad.analysis.Workload;

/**
 * An unknown, before {@code --assume} is considered.
 *
 * @param explains the objects whose problems in the copy may be due to it alone
 */
public record Doubt(Unknown.Kind kind, Remark remark, Predicate<Workload> explains) {
    Doubt(Unknown.Kind kind, Remark remark) {
        this(kind, remark, object -> false);
    }

    Doubt(Unknown.Kind kind, String message, Predicate<Workload> explains) {
        this(kind, new Remark(message), explains);
    }

    public Doubt(Unknown.Kind kind, String message) {
        this(kind, new Remark(message));
    }
}
