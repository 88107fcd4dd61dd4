package io.myriad.check.model;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A request of the operator for a resource.
 *
 * @param millis the time of the response, since the run began
 * @param step the index of the scenario's step
 * @param selector the label and field selectors of a list or watch
 * @param changed the fields that an update or patch has changed; null if they are unknown
 */
public record ApiCall(long millis, int step, String verb, ObjectKey object, String subresource, String selector,
        int code, Set<Trait> traits, @Nullable List<String> changed) {
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete", "deletecollection");
    private static final int SHOWN_FIELDS = 3;

    public enum Trait {
        /** Authorization has rejected it. */
        DENIED,
        /** It was sent as another user than the operator's ServiceAccount. */
        OTHER_USER,
        /** Leader election, an Event, a review or a dry run: no part of the state that the operator manages. */
        INCIDENTAL,
        /** A write that fails if the object's resource version has changed. */
        CONDITIONAL,
        /** A list's first page, unless it asks for a single object. */
        FIRST_PAGE
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether it tries to change the managed state. */
    public boolean isWrite() {
        return WRITES.contains(verb) && !has(Trait.INCIDENTAL);
    }

    /** Whether it has changed the managed state, as far as is known. */
    public boolean isEffective() {
        return isWrite() && code / 100 == 2 && (changed == null || !changed.isEmpty());
    }

    /** Whether it is a write that found the object as it should be, like that of a periodic resync. */
    public boolean isRedundant() {
        return isWrite() && (code / 100 == 2
                ? !isEffective()
                : code == (verb.equals("create") ? 409 : 404) && changesExistence());
    }

    private boolean changesExistence() {
        return verb.equals("create") || verb.equals("delete");
    }

    /** Whether it is a get or list that is not part of leader election. */
    public boolean isRead() {
        return (verb.equals("get") || verb.equals("list")) && !has(Trait.INCIDENTAL);
    }

    /** Returns verb and resource, such as {@code update deployments.apps/status}. */
    public String action() {
        return verb + " " + resource();
    }

    /** Returns the resource with its group and subresource, such as {@code deployments.apps/status}. */
    public String resource() {
        return object.groupResource(subresource);
    }

    /** Returns what was asked, without time and outcome. */
    public String request() {
        return verb + " " + (subresource.isEmpty() ? "" : subresource + " of ") + object
                + (selector.isEmpty() ? "" : " with " + selector);
    }

    @Override
    public String toString() {
        String effect = changed == null
                ? ""
                : changed.isEmpty() ? ", no change" : ", changed " + Listing.of(changed, SHOWN_FIELDS);
        return String.format(Locale.ROOT, "%6.2fs %s: %d%s", millis / 1000.0, request(), code, effect);
    }
}
