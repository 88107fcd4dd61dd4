package io.myriad.check.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** The states that clean runs have reached after one step. What differs between them is ignored in comparisons. */
public record Reference(List<Snapshot> states) {
    private static final int SHOWN_CHARACTERS = 60;

    /**
     * One way in which a state deviates.
     *
     * @param subject the object and field, without values
     */
    public record Difference(String subject, String text) {}

    /** Returns no differences for a state that a clean run could have reached. */
    public List<Difference> differences(Snapshot state) {
        Set<ObjectKey> keys = new TreeSet<>(state.objects().keySet());
        states.forEach(clean -> keys.addAll(clean.objects().keySet()));
        Set<ObjectKey> randomlyNamed = keys.stream().filter(key -> varies(clean -> clean.objects().containsKey(key)))
                .map(key -> key.named("")).collect(Collectors.toCollection(TreeSet::new));
        List<Difference> differences = new ArrayList<>();
        for (ObjectKey collection : randomlyNamed) {
            long expected = count(states.getFirst(), collection);
            if (!varies(clean -> count(clean, collection)) && count(state, collection) != expected) {
                differences.add(new Difference(collection.toString(),
                        collection + ": " + Listing.count(count(state, collection), "object") + " instead of "
                                + expected));
            }
        }
        for (ObjectKey key : keys) {
            Map<String, String> actual = state.objects().get(key);
            Map<String, String> expected = states.getFirst().objects().get(key);
            boolean always = states.stream().allMatch(clean -> clean.objects().containsKey(key));
            if (always && expected != null && actual != null) {
                Fields.differing(expected, actual).stream().filter(path -> !varies(clean -> value(clean, key, path)))
                        .forEach(path -> differences.add(new Difference(key + " " + path,
                                key + ": " + path + " is " + show(actual.get(path)) + " instead of "
                                        + show(expected.get(path)))));
            } else if (always || !randomlyNamed.contains(key.named(""))) {
                differences.add(always
                        ? new Difference(key.toString(), key + " is missing")
                        : new Difference(key.named("") + " surplus", key + " exists, unlike in a clean run"));
            }
        }
        return differences;
    }

    private boolean varies(Function<Snapshot, Object> property) {
        return states.stream().map(property).distinct().count() > 1;
    }

    private static Optional<String> value(Snapshot state, ObjectKey key, String path) {
        return Optional.ofNullable(state.objects().get(key)).map(fields -> fields.get(path));
    }

    private static long count(Snapshot state, ObjectKey collection) {
        return state.objects().keySet().stream().filter(key -> key.named("").equals(collection)).count();
    }

    private static String show(@Nullable String value) {
        return value == null
                ? "unset"
                : '"' + (value.length() > SHOWN_CHARACTERS ? value.substring(0, SHOWN_CHARACTERS) + "..." : value)
                        + '"';
    }
}
