package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;

/**
 * The options of a delete request.
 *
 * @param gracePeriodSeconds the grace period; null for the kind's default
 * @param uid the UID precondition, or null
 * @param resourceVersion the resource version precondition, or null
 * @param orphanDependents the deprecated predecessor of {@code propagationPolicy}, or null
 * @param propagationPolicy {@code Orphan}, {@code Background}, {@code Foreground}, or null for the kind's default
 * @param unreadable whether this is an unsafe deletion of a corrupt object
 */
public record DeleteOptions(@Nullable Long gracePeriodSeconds, @Nullable String uid, @Nullable String resourceVersion,
        @Nullable Boolean orphanDependents, @Nullable String propagationPolicy, boolean unreadable) {
    /** The default options. */
    public static final DeleteOptions NONE = new DeleteOptions(null, null, null, null, null, false);
    /** The API field name of {@link #unreadable}. */
    public static final String UNREADABLE = "ignoreStoreReadErrorWithClusterBreakingPotential";

    private static final List<String> POLICIES = List.of("Foreground", "Background", "Orphan");

    /**
     * Rejects conflicting options and unknown propagation policies.
     *
     * @param dryRun the {@code dryRun} values, of which only {@code All} is valid
     * @param dryRunRefused whether this is a dry run in a version that has none for unreadable objects
     */
    public void validate(JsonNode dryRun, boolean dryRunRefused) {
        List<FieldError> errors = new ArrayList<>();
        if (dryRun.valueStream().anyMatch(stage -> !stage.asString("").equals("All"))) {
            errors.add(FieldError.notSupported("dryRun", dryRun, List.of("All")));
        }
        if (propagationPolicy != null && orphanDependents != null) {
            errors.add(FieldError.invalid("propagationPolicy", propagationPolicy,
                    "orphanDependents and deletionPropagation cannot be both set"));
        }
        if (propagationPolicy != null && !POLICIES.contains(propagationPolicy)) {
            errors.add(FieldError.notSupported("propagationPolicy", propagationPolicy,
                    List.of("Foreground", "Background", "Orphan", "nil")));
        }
        if (unreadable) {
            refuse(errors, "dryRun", dryRunRefused);
            refuse(errors, "propagationPolicy", propagationPolicy != null);
            refuse(errors, "orphanDependents", orphanDependents != null);
            refuse(errors, "gracePeriodSeconds", gracePeriodSeconds != null);
            refuse(errors, "preconditions", uid != null || resourceVersion != null);
        }
        if (!errors.isEmpty()) {
            throw invalid(errors);
        }
    }

    private static void refuse(List<FieldError> errors, String other, boolean set) {
        if (set) {
            errors.add(FieldError.invalid(UNREADABLE, true, "cannot be set together with ." + other));
        }
    }

    /** Rejects options that are not allowed for deletecollection. */
    void validateForCollection() {
        if (unreadable) {
            throw invalid(List.of(FieldError.invalid(UNREADABLE, true,
                    "is not allowed with DELETECOLLECTION, try again after removing the option")));
        }
    }

    private static StatusException invalid(List<FieldError> errors) {
        return new StatusException(
                Status.invalid(new GroupVersionKind("meta.k8s.io", "v1", "DeleteOptions"), "", errors));
    }
}
