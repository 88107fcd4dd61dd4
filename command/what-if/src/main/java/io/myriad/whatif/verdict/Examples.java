package io.myriad.whatif.verdict;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;
import io.myriad.control.informer.ObjectKey;

/** Lists the first few of many things in a message. */
final class Examples {
    private static final int SHOWN_MAX = 5;

    private Examples() {}

    static String of(Stream<?> things) {
        List<String> all = things.map(thing -> thing instanceof Workload workload ? name(workload) : thing.toString())
                .distinct().sorted().toList();
        return String.join(", ", all.subList(0, Math.min(all.size(), SHOWN_MAX)))
                + (all.size() > SHOWN_MAX ? " and " + (all.size() - SHOWN_MAX) + " more" : "");
    }

    private static String name(Workload workload) {
        return workload.kind() + " " + new ObjectKey(workload.namespace(), workload.name());
    }

    /** Returns a text followed by the examples, or nothing if there are none. */
    static Optional<String> after(String text, Stream<?> things) {
        return Optional.of(of(things)).filter(examples -> !examples.isEmpty()).map(examples -> text + ": " + examples);
    }
}
