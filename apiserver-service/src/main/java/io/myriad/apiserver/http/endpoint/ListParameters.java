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
 * The validated ListOptions of a list or watch.
 *
 * @param selection the namespace and selectors
 * @param resourceVersion the {@code resourceVersion} parameter
 * @param match the {@code resourceVersionMatch}
 * @param limit the maximum number of objects, 0 for all
 * @param continueToken the continue token, or empty
 * @param timeoutSeconds the timeout of a watch, 0 if unset
 * @param bookmarks {@code allowWatchBookmarks}
 * @param sendInitialEvents null if unset
 */
record ListParameters(Selection selection, String resourceVersion, VersionMatch match, long limit,
        String continueToken, long timeoutSeconds, boolean bookmarks, @Nullable Boolean sendInitialEvents) {
    /**
     * Parses and validates the parameters.
     *
     * @param watch whether the request is a watch
     * @param name the object name in the path, or empty
     * @throws StatusException 400 for malformed parameters, 422 for conflicting ones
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
            limit = 0; // resourceVersion 0 disables pagination, even with a continue token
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
        } catch (IllegalArgumentException e) {
            throw new StatusException(Status.badRequest(String.valueOf(e.getMessage())));
        }
    }

    private static FieldSelector fields(String text, ServedResource resource) {
        FieldSelector selector;
        try {
            selector = FieldSelector.parse(text);
        } catch (IllegalArgumentException e) {
            throw new StatusException(Status.badRequest(String.valueOf(e.getMessage())));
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

    /** Returns the error for an unsupported selector field. As upstream, its wording depends on the kind. */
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
        } catch (NumberFormatException e) {
            throw new StatusException(Status.badRequest(name + ": invalid number: \"" + text + "\""));
        }
    }
}
