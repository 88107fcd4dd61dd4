package io.myriad.apiserver.http.endpoint;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.storage.ContinueToken;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;

/**
 * The resource version and pagination parameters of a list or watch.
 *
 * @param watch whether the request is a watch
 * @param resourceVersion the {@code resourceVersion} parameter
 * @param match the {@code resourceVersionMatch} parameter, defaulted for a watch
 * @param continueToken the continue token, or empty
 * @param initialEvents {@code sendInitialEvents}, or null if unset
 */
record VersionParameters(boolean watch, String resourceVersion, String match, String continueToken,
        @Nullable Boolean initialEvents) {
    private static final GroupVersionKind OPTIONS = new GroupVersionKind("meta.k8s.io", "v1", "ListOptions");

    static VersionParameters parse(QueryParameters query) {
        boolean watch = query.flag("watch");
        String resourceVersion = query.text("resourceVersion");
        String match = query.text("resourceVersionMatch");
        Boolean initialEvents = query.has("sendInitialEvents") ? query.flag("sendInitialEvents") : null;
        if (watch && initialEvents == null && match.isEmpty() && !isSpecific(resourceVersion)) {
            initialEvents = true;
            match = "NotOlderThan";
        }
        return new VersionParameters(watch, resourceVersion, match, query.text("continue"), initialEvents);
    }

    /** Whether this is a specific resource version, that is, neither empty nor 0. */
    private static boolean isSpecific(String resourceVersion) {
        return !resourceVersion.isEmpty() && !resourceVersion.equals("0");
    }

    VersionMatch meant() {
        return switch (match) {
            case "Exact" -> VersionMatch.EXACT;
            case "NotOlderThan" -> VersionMatch.NOT_OLDER_THAN;
            default -> VersionMatch.UNSET;
        };
    }

    /**
     * Throws 422 for conflicting parameters, and 400 for a continue token that is invalid or sent with a resource
     * version.
     */
    void check() {
        List<FieldError> errors = watch ? watchErrors() : listErrors();
        if (!errors.isEmpty()) {
            throw new StatusException(Status.invalid(OPTIONS, "", errors));
        }
        if (!watch && !continueToken.isEmpty()) {
            ContinueToken.decode(continueToken);
            if (isSpecific(resourceVersion)) {
                throw new StatusException(
                        Status.badRequest("specifying resource version is not allowed when using continue"));
            }
        }
    }

    private List<FieldError> listErrors() {
        List<FieldError> errors = new ArrayList<>();
        if (!match.isEmpty()) {
            if (resourceVersion.isEmpty()) {
                errors.add(forbidden("resourceVersionMatch is forbidden unless resourceVersion is provided"));
            }
            if (!continueToken.isEmpty()) {
                errors.add(forbidden("resourceVersionMatch is forbidden when continue is provided"));
            }
            if (!match.equals("Exact") && !match.equals("NotOlderThan")) {
                errors.add(FieldError.notSupported("resourceVersionMatch", match,
                        List.of("Exact", "NotOlderThan", "")));
            }
            if (match.equals("Exact") && resourceVersion.equals("0")) {
                errors.add(forbidden("resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\""));
            }
        }
        if (initialEvents != null) {
            errors.add(FieldError.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"));
        }
        return errors;
    }

    private List<FieldError> watchErrors() {
        List<FieldError> errors = new ArrayList<>();
        if (initialEvents != null && !match.equals("NotOlderThan")) {
            errors.add(forbidden("sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"));
        }
        if (!match.isEmpty()) {
            if (initialEvents == null) {
                errors.add(
                        forbidden("resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"));
            }
            if (!match.equals("NotOlderThan")) {
                errors.add(FieldError.notSupported("resourceVersionMatch", match, List.of("NotOlderThan")));
            }
            if (!continueToken.isEmpty()) {
                errors.add(forbidden("resourceVersionMatch is forbidden when continue is provided"));
            }
        }
        return errors;
    }

    private static FieldError forbidden(String detail) {
        return FieldError.forbidden("resourceVersionMatch", detail);
    }
}
