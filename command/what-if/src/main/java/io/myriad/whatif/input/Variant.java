package io.myriad.whatif.input;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.myriad.throwaway.Place;

/**
 * Both revisions of what is deployed together, with one set of values.
 *
 * @param name empty if the command line names nothing else
 * @param values the file of values that tells it from the other variants of its chart; empty if there is none
 * @param place that of the findings that concern no single manifest
 * @param namespace that of the release, and of the objects that name none
 * @param old null if there is no old revision, or it cannot be read
 * @param obstacle why the old revision cannot be read; empty if it can, or none was named
 * @param guessed whether the object at a place has a placeholder for a value that only the real cluster has
 */
public record Variant(String name, String values, Place place, String namespace, String release, Content current,
        @Nullable Content old, String obstacle, Predicate<Place> guessed) {
    /** Returns a name such as "upgrade of charts/shop from HEAD with ci/small-values.yaml". */
    public static String runName(String action, String name, String origin, String values) {
        return action + (name.isEmpty() ? "" : " of " + name) + origin + (values.isEmpty() ? "" : " with " + values);
    }
}
