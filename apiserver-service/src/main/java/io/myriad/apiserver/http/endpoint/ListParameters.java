package io.myriad.apiserver.http.endpoint;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.Selection;

/**
 * The parameters of a list or watch, checked by the rules that need no data.
 *
 * @param selection which objects
 * @param resourceVersion as sent
 * @param match how it is meant
 * @param limit the most objects, 0 for all
 * @param continueToken where to go on, or empty
 * @param timeoutSeconds when a watch ends, 0 when not sent
 * @param bookmarks whether a watch may send bookmarks
 * @param sendInitialEvents null when not sent
 */
record ListParameters(Selection selection, String resourceVersion, VersionMatch match, long limit,
        String continueToken, long timeoutSeconds, boolean bookmarks, @Nullable Boolean sendInitialEvents) {
    /**
     * Reads and checks the parameters.
     *
     * @param watch whether they are those of a watch
     * @param name the object that the path names, or empty
     * @throws StatusException 400 for malformed ones, 422 for ones that contradict each other
     */
    static ListParameters parse(QueryParameters query, ServedResource resource, String namespace, String name,
            boolean watch) {
        VersionParameters versions = VersionParameters.parse(query);
        long limit = number(query, "limit");
        long timeout = number(query, "timeoutSeconds");
        LabelSelector labels = labels(query.text("labelSelector"));
        FieldSelector fields = fields(query.text("fieldSelector"), resource);
        versions.check();
        if (!name.isEmpty()) {
            fields = named(fields, name);
        }
        if (versions.resourceVersion().equals("0") && !versions.continueToken().isEmpty()) {
            limit = 0; // version 0 turns paging off for later pages as it does for the first
        }
        return new ListParameters(new Selection(namespace, labels, fields), versions.resourceVersion(),
                versions.meant(),
                Math.max(limit, 0), versions.continueToken(), timeout, query.flag("allowWatchBookmarks"),
                watch ? versions.initialEvents() : null);
    }

    private static FieldSelector named(FieldSelector fields, String name) {
        if (fields.isEverything()) {
            return FieldSelector.parse(new FieldSelector.Requirement("metadata.name", true, name).toString());
        }
        if (!name.equals(fields.requiredValue("metadata.name"))) {
            throw new StatusException(
                    Status.badRequest("fieldSelector metadata.name doesn't match requested name"));
        }
        return fields;
    }

    ListQuery list() {
        return new ListQuery(selection, resourceVersion, match, limit, continueToken);
    }

    WatchQuery watch() {
        return new WatchQuery(selection, resourceVersion, sendInitialEvents, bookmarks);
    }

    private static LabelSelector labels(String text) {
        try {
            return LabelSelector.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new StatusException(Status.badRequest(String.valueOf(malformed.getMessage())));
        }
    }

    private static FieldSelector fields(String text, ServedResource resource) {
        FieldSelector selector;
        try {
            selector = FieldSelector.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw new StatusException(Status.badRequest(String.valueOf(malformed.getMessage())));
        }
        if (selector.isEverything()) {
            return selector;
        }
        Map<String, String> known = resource.selectableFields();
        StringBuilder stored = new StringBuilder();
        for (FieldSelector.Requirement requirement : selector.requirements()) {
            String name = known.get(requirement.field());
            if (name == null) {
                throw new StatusException(Status.badRequest(unknown(requirement.field(), resource)));
            }
            stored.append(stored.isEmpty() ? "" : ",")
                    .append(new FieldSelector.Requirement(name, requirement.equal(), requirement.value()));
        }
        return FieldSelector.parse(stored.toString());
    }

    /** Kinds with selectable fields of their own say less than the others, and jobs say it in their own way. */
    private static String unknown(String field, ServedResource resource) {
        Set<String> known = resource.selectableFields().keySet();
        if (resource.groupResource().equals("jobs.batch")) {
            return "field label \"" + field + "\" not supported for Job";
        }
        return known.stream().allMatch(name -> name.startsWith("metadata."))
                ? "\"" + field + "\" is not a known field selector: only " + quoted(known)
                : "field label not supported: " + field;
    }

    private static String quoted(Iterable<String> names) {
        StringBuilder list = new StringBuilder();
        names.forEach(name -> list.append(list.isEmpty() ? "" : ", ").append('"').append(name).append('"'));
        return list.toString();
    }

    private static long number(QueryParameters query, String name) {
        String text = query.text(name);
        if (!query.has(name)) {
            return 0;
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            throw new StatusException(Status.badRequest(name + ": invalid number: \"" + text + "\""));
        }
    }
}
