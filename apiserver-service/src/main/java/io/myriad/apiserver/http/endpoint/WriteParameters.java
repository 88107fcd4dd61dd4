package io.myriad.apiserver.http.endpoint;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.WarningRecorder;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.registry.DeleteOptions;
import io.myriad.apiserver.registry.FieldValidation;
import io.myriad.apiserver.registry.WriteRequest;

/** Reads the parameters of writes from query and headers. */
final class WriteParameters {
    private static final List<String> VALIDATIONS = List.of("", "Ignore", "Strict", "Warn");

    private WriteParameters() {}

    /**
     * Parses the options of a write.
     *
     * @param options the options kind for error messages, such as {@code CreateOptions}
     * @param apply whether it is a server-side apply, which requires a field manager
     * @throws StatusException 422 for invalid values
     */
    static WriteRequest parse(HttpCall call, RequestInfo info, User user, String options, boolean apply,
            WarningRecorder warnings) {
        QueryParameters query = call.query();
        List<FieldError> errors = new ArrayList<>();
        boolean deletes = options.equals("DeleteOptions");
        String manager = deletes ? "" : query.text("fieldManager");
        if (apply && manager.isEmpty()) {
            errors.add(FieldError.required("fieldManager", "is required for apply patch"));
        }
        errors.addAll(ManagedFields.validateManagerName(manager, "fieldManager"));
        if (options.equals("PatchOptions") && !apply && query.has("force")) {
            errors.add(FieldError.forbidden("force", "may not be specified for non-apply patch"));
        }
        boolean dryRun = dryRun(query.all("dryRun"), errors);
        String validation = deletes ? "" : query.text("fieldValidation");
        if (!VALIDATIONS.contains(validation)) {
            errors.add(FieldError.notSupported("fieldValidation", validation, VALIDATIONS));
        }
        requireValid(options, errors);
        FieldValidation meant = switch (validation) {
            case "Ignore" -> FieldValidation.IGNORE;
            case "Strict" -> FieldValidation.STRICT;
            default -> FieldValidation.WARN;
        };
        return new WriteRequest(user, info.verb(), info.namespace(), info.named() ? info.name() : "",
                info.subresource(),
                ManagedFields.managerName(manager, call.header("User-Agent")), dryRun, meant, warnings);
    }

    private static void requireValid(String options, List<FieldError> errors) {
        if (!errors.isEmpty()) {
            throw new StatusException(
                    Status.invalid(new GroupVersionKind("meta.k8s.io", "v1", options), "", errors));
        }
    }

    private static boolean dryRun(List<String> values, List<FieldError> errors) {
        if (!values.stream().allMatch("All"::equals)) {
            ArrayNode sent = JsonNodes.FACTORY.arrayNode();
            values.forEach(sent::add);
            errors.add(FieldError.notSupported("dryRun", sent, List.of("All")));
        }
        return !values.isEmpty();
    }

    /**
     * Parses the DeleteOptions from the body or, if there is none, from the query.
     *
     * @param body the DeleteOptions in the body, or null
     */
    static DeleteOptions delete(QueryParameters query, @Nullable ObjectNode body, Features features) {
        boolean unsafeAllowed = features.isEnabled(Feature.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION);
        DeleteOptions options;
        if (body != null) {
            JsonNode preconditions = body.path("preconditions");
            options = new DeleteOptions(number(body.get("gracePeriodSeconds")), text(preconditions.get("uid")),
                    text(preconditions.get("resourceVersion")), flag(body.get("orphanDependents")),
                    text(body.get("propagationPolicy")),
                    unsafeAllowed && Boolean.TRUE.equals(flag(body.get(DeleteOptions.UNREADABLE))));
        } else {
            options = new DeleteOptions(number(query, "gracePeriodSeconds"), query.first("uid"),
                    query.first("resourceVersion"),
                    query.has("orphanDependents") ? query.flag("orphanDependents") : null,
                    query.first("propagationPolicy"), unsafeAllowed && query.flag(DeleteOptions.UNREADABLE));
        }
        boolean dryRun = body == null ? query.has("dryRun") : !body.path("dryRun").isEmpty();
        options.validate(body == null ? MissingNode.getInstance() : body.path("dryRun"),
                dryRun && !features.isEnabled(Feature.UNSAFE_DELETION_DRY_RUN));
        return options;
    }

    private static @Nullable Long number(QueryParameters query, String name) {
        String text = query.text(name);
        try {
            return query.has(name) ? Long.valueOf(text) : null;
        } catch (NumberFormatException e) {
            throw new StatusException(Status.badRequest(name + ": invalid number: \"" + text + "\""));
        }
    }

    private static @Nullable Long number(@Nullable JsonNode node) {
        return node == null || node.isNull() ? null : Long.valueOf(node.longValue());
    }

    private static @Nullable String text(@Nullable JsonNode node) {
        return node == null || node.isNull() ? null : node.asString();
    }

    private static @Nullable Boolean flag(@Nullable JsonNode node) {
        return node == null || node.isNull() ? null : Boolean.valueOf(node.booleanValue());
    }
}
