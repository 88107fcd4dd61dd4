package io.myriad.check.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A request of the operator for a resource.
 *
 * @param millis the time of the response, since the run began
 * @param step the index of the scenario's step
 * @param selector the label and field selectors of a list or watch
 * @param message the server's message if the request has failed; it may quote a Secret
 * @param change what an update or patch has changed; null if that is unknown
 */
public record ApiCall(long millis, int step, String verb, ObjectKey object, String subresource, String selector,
        int code, String message, Set<Trait> traits, @Nullable Change change) {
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

    /**
     * The paths of the fields that a write has changed.
     *
     * @param replaced those that had a value before
     */
    public record Change(List<String> fields, List<String> replaced) {
        public static Change between(Map<String, String> before, Map<String, String> after) {
            List<String> fields = Fields.differing(before, after);
            return new Change(fields, fields.stream().filter(before::containsKey).toList());
        }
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
        return isWrite() && code / 100 == 2 && (change == null || !change.fields.isEmpty());
    }

    /** Whether it has created an object. */
    public boolean isCreation() {
        return code == 201 && subresource.isEmpty() && isEffective();
    }

    /** Whether it has deleted a single object. */
    public boolean isDeletion() {
        return verb.equals("delete") && isEffective();
    }

    /** Whether the operator's ServiceAccount lacks a permission for it, or one that it tries to grant. */
    public boolean lacksPermission() {
        return !has(Trait.OTHER_USER) && (has(Trait.DENIED) || (code == 403 && object.group().equals(Grant.RBAC_GROUP)
                && message.contains("attempting to grant")));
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
        String effect = change == null
                ? ""
                : change.fields.isEmpty() ? ", no change" : ", changed " + Listing.of(change.fields, SHOWN_FIELDS);
        return LogLine.timed(millis, request() + ": " + code + effect);
    }
}
