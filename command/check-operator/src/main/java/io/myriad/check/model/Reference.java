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
public record Reference(List<Snapshot> states, SecretValues secrets) {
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
            if (!varies(clean -> clean.count(collection))
                    && state.count(collection) != states.getFirst().count(collection)) {
                differences.add(otherCount(state, collection));
            }
        }
        for (ObjectKey key : keys) {
            Map<String, String> actual = state.objects().get(key);
            Map<String, String> expected = states.getFirst().objects().get(key);
            boolean always = states.stream().allMatch(clean -> clean.objects().containsKey(key));
            if (always && expected != null && actual != null) {
                Fields.differing(expected, actual).stream().filter(path -> !varies(clean -> value(clean, key, path)))
                        .forEach(path -> differences.add(new Difference(key + " " + path,
                                key.unnumbered() + ": " + path + contrast(actual.get(path), expected.get(path)))));
            } else if (always || !randomlyNamed.contains(key.named(""))) {
                differences.add(missingOrSurplus(state, key));
            }
        }
        return differences.stream().distinct().toList();
    }

    private Difference missingOrSurplus(Snapshot state, ObjectKey key) {
        if (!key.unnumbered().equals(key)) {
            return otherCount(state, key.unnumbered());
        }
        return state.objects().containsKey(key)
                ? new Difference(key.named("") + " surplus", key + " exists, unlike in a clean run")
                : new Difference(key.toString(), key + " is missing");
    }

    private Difference otherCount(Snapshot state, ObjectKey group) {
        return new Difference(group.toString(),
                group + ": " + Listing.count(state.count(group), "object") + " instead of "
                        + states.getFirst().count(group));
    }

    private boolean varies(Function<Snapshot, Object> property) {
        return states.stream().map(property).distinct().count() > 1;
    }

    private static Optional<String> value(Snapshot state, ObjectKey key, String path) {
        return Optional.ofNullable(state.objects().get(key)).map(fields -> fields.get(path));
    }

    private String contrast(@Nullable String actual, @Nullable String expected) {
        return show(actual).equals(show(expected))
                ? " has another value"
                : " is " + show(actual) + " instead of " + show(expected);
    }

    private String show(@Nullable String value) {
        if (value == null) {
            return "unset";
        }
        return value.startsWith(Snapshot.HASHED) ? "set" : '"' + secrets.quote(value, SHOWN_CHARACTERS) + '"';
    }
}
