package io.myriad.apiserver.kind.admissionregistration;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ConditionValidation;
import io.myriad.apiserver.kind.validation.Expressions;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/** The strategies of admission policies and their bindings. */
public final class AdmissionPolicyStrategies {
    private static final int ANNOTATIONS_LIMIT = 20;
    private static final int ANNOTATION_EXPRESSION_LIMIT = 5 * 1024;
    private static final Set<String> RESERVED = Set.of("true", "false", "null", "in", "as", "break", "const",
            "continue",
            "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return", "var", "void",
            "while");

    private AdmissionPolicyStrategies() {}

    public static Strategy policy(boolean mutating, Features features) {
        DeclaredStrategy strategy = mutating
                ? DeclaredStrategy.plain()
                : DeclaredStrategy.withStatus().statusKeepsMetadata();
        return strategy.generation().conditionalUpdates().defaults(policy -> {
            ObjectNode spec = Defaults.object(policy, "spec");
            Defaults.optionalText(spec, "failurePolicy", "Fail");
            matchDefaults(spec.path("matchConstraints"));
        }).rules(check -> {
            Check spec = check.at("spec");
            spec.at("failurePolicy").oneOfWhenPresent("Fail", "Ignore");
            if (spec.at("paramKind").present()) {
                parameterKind(spec.at("paramKind"));
            }
            Check constraints = spec.at("matchConstraints");
            if (!constraints.present()) {
                constraints.required();
            } else {
                match(constraints);
                constraints.at("resourceRules").required();
            }
            ExpressionScope scope = ExpressionScope.ofWrite(spec.at("paramKind").present());
            MatchValidation.conditions(spec.at("matchConditions"), scope);
            scope = variables(spec.at("variables"), scope.withVariables());
            if (mutating) {
                mutations(spec, scope);
            } else {
                validations(check, scope);
            }
        }).statusRules((check, old) -> {
            check.at("status").at("typeChecking").at("expressionWarnings").items(warning -> {
                warning.at("warning").required();
                warning.at("fieldRef").required();
            });
            ConditionValidation.validate(check.at("status").at("conditions"));
        }).createRules(MatchValidation::name).warns(object -> MatchValidation.nameWarnings(object, features));
    }

    /** Validates the policy's variables and returns the CEL scope that includes them. */
    private static ExpressionScope variables(Check variables, ExpressionScope before) {
        ExpressionScope scope = before;
        for (int i = 0; i < variables.size(); i++) {
            Check variable = variables.item(i);
            Check name = variable.at("name");
            if (name.text().isBlank()) {
                name.add(FieldError.required(name.path(), "name is not specified"));
            } else if (!Names.cIdentifier(name.text()).isEmpty() || RESERVED.contains(name.text())) {
                name.invalid("must be a valid CEL identifier");
            }
            var type = Expressions.check(variable.at("expression"), "expression is not specified", scope,
                    ExpressionResult.ANY);
            if (!variable.at("expression").text().isBlank()) {
                scope = scope.with(name.text(), type);
            }
        }
        return scope;
    }

    private static void parameterKind(Check kind) {
        Check version = kind.at("apiVersion").required();
        String[] parts = version.text().split("/", -1);
        if (!version.empty() && parts.length > 2) {
            version.invalid("unexpected GroupVersion string: " + version.text());
        } else if (!version.empty()) {
            if (parts.length == 2 && !parts[0].isEmpty() && !Names.dns1123Subdomain(parts[0]).isEmpty()) {
                version.fresh().invalidKey(parts[0], String.join(",", Names.dns1123Subdomain(parts[0])));
            }
            String last = parts[parts.length - 1];
            if (last.isEmpty()) {
                version.fresh().invalid("version must be specified");
            } else if (!Names.dns1035Label(last).isEmpty()) {
                version.fresh().invalidKey(last, String.join(",", Names.dns1035Label(last)));
            }
        }
        Check name = kind.at("kind").required();
        List<String> problems = name.empty() ? List.of() : Names.dns1035Label(name.text().toLowerCase(Locale.ROOT));
        if (!problems.isEmpty()) {
            name.invalid("may have mixed case, but should otherwise match: " + String.join(",", problems));
        }
    }

    private static void validations(Check policy, ExpressionScope scope) {
        Check spec = policy.at("spec");
        Check validations = spec.at("validations");
        Check annotations = spec.at("auditAnnotations");
        if (validations.empty() && annotations.empty()) {
            String detail = "validations or auditAnnotations must contain at least one item";
            validations.required(detail);
            annotations.required(detail);
            return;
        }
        validations.items(validation -> {
            Expressions.check(validation.at("expression"), "expression is not specified", scope,
                    ExpressionResult.CONDITION);
            Check messageExpression = validation.at("messageExpression");
            if (!messageExpression.empty() && messageExpression.text().isBlank()) {
                messageExpression.invalid("must be non-empty if specified");
            } else if (!messageExpression.empty()) {
                Expressions.check(messageExpression, "", scope.withoutAuthorizer(), ExpressionResult.TEXT);
            }
            Check message = validation.at("message");
            if (!message.empty() && message.text().isBlank()) {
                message.invalid("must be non-empty if specified");
            } else if (message.text().strip().matches("(?s).*[\\n\\r].*")) {
                message.invalid("must not contain line breaks");
            }
            validation.at("reason").oneOfWhenPresent("Forbidden", "Invalid", "RequestEntityTooLarge");
        });
        if (annotations.size() > ANNOTATIONS_LIMIT) {
            annotations.fresh().invalid("must not have more than " + ANNOTATIONS_LIMIT + " auditAnnotations");
        }
        String name = policy.at("metadata").at("name").text();
        annotations.items(annotation -> {
            Check key = annotation.at("key");
            Names.qualifiedName(name + "/" + key.text()).forEach(message -> key.fresh().invalid(message));
            Check value = annotation.at("valueExpression");
            if (value.text().strip().length() > ANNOTATION_EXPRESSION_LIMIT) {
                value.add(FieldError.required(value.path(),
                        "must not exceed " + ANNOTATION_EXPRESSION_LIMIT + " bytes in length"));
            } else {
                Expressions.check(value, "valueExpression is not specified", scope, ExpressionResult.OPTIONAL_TEXT);
            }
        });
        annotations.unique("key", annotation -> annotation.path("key").stringValue(""));
    }

    private static void mutations(Check spec, ExpressionScope scope) {
        spec.at("matchConstraints").at("resourceRules").items(rule -> rule.at("operations").items(operation -> {
            // Upstream's error path has no list index.
            Check operations = spec.at("matchConstraints").at("resourceRules").at("operations");
            operations.on(operation.value()).oneOfAlways("*", "CONNECT", "CREATE", "UPDATE");
        }));
        spec.at("mutations").required("mutations must contain at least one item");
        spec.at("mutations").items(mutation -> {
            switch (mutation.at("patchType").text()) {
                case "JSONPatch" -> mutation(mutation, "jsonPatch", "applyConfiguration", scope,
                        ExpressionResult.JSON_PATCH);
                case "ApplyConfiguration" -> mutation(mutation, "applyConfiguration", "jsonPatch", scope,
                        ExpressionResult.OBJECT);
                default -> mutation.at("patchType").required().oneOf("ApplyConfiguration", "JSONPatch");
            }
        });
        spec.at("reinvocationPolicy").required().oneOf("IfNeeded", "Never");
    }

    private static void mutation(Check mutation, String wanted, String other, ExpressionScope scope,
            ExpressionResult result) {
        String type = mutation.at("patchType").text();
        if (!mutation.at(wanted).present()) {
            mutation.at(wanted).required("must be specified when patchType is " + type);
        } else {
            Expressions.check(mutation.at(wanted).at("expression"), "", scope, result);
        }
        if (mutation.at(other).present()) {
            mutation.at(other).invalidKey("{" + other + "}", "must not be specified when patchType is " + type);
        }
    }

    private static void matchDefaults(JsonNode resources) {
        if (resources instanceof ObjectNode match) {
            Defaults.optionalText(match, "matchPolicy", "Equivalent");
            Defaults.object(match, "namespaceSelector");
            Defaults.object(match, "objectSelector");
            MatchValidation.scopes(match.path("resourceRules"));
            MatchValidation.scopes(match.path("excludeResourceRules"));
        }
    }

    private static void match(Check match) {
        match.at("matchPolicy").oneOfWhenPresent("Equivalent", "Exact");
        LabelValidation.selector(match.at("namespaceSelector"));
        LabelValidation.selector(match.at("objectSelector"));
        for (String rules : List.of("resourceRules", "excludeResourceRules")) {
            match.at(rules).items(rule -> {
                rule.at("resourceNames").items(name -> name.matches(Names::pathSegment));
                rule.at("resourceNames").unique("", name -> name.stringValue(""));
                MatchValidation.rule(rule);
            });
        }
    }

    public static Strategy binding(boolean mutating, Features features) {
        return DeclaredStrategy.plain().generation().conditionalUpdates()
                .defaults(binding -> matchDefaults(binding.path("spec").path("matchResources"))).rules(check -> {
                    Check spec = check.at("spec");
                    spec.at("policyName").required().named(Names::dns1123Subdomain);
                    parameters(spec.at("paramRef"));
                    match(spec.at("matchResources"));
                    if (!mutating) {
                        actions(spec.at("validationActions"));
                    }
                }).createRules(MatchValidation::name).warns(object -> MatchValidation.nameWarnings(object, features));
    }

    private static void actions(Check actions) {
        actions.required("at least one validation action is required")
                .items(action -> action.oneOfAlways("Audit", "Deny", "Warn"));
        actions.unique("", action -> action.stringValue(""));
        List<String> all = actions.value().valueStream().map(action -> action.stringValue("")).toList();
        if (all.containsAll(List.of("Deny", "Warn"))) {
            actions.fresh().invalid("must not contain both Deny and Warn (repeating the same validation failure "
                    + "information in the API response and headers serves no purpose)");
        }
    }

    private static void parameters(Check reference) {
        if (!reference.present()) {
            return;
        }
        boolean named = !reference.at("name").empty();
        boolean selected = reference.at("selector").present();
        reference.at("name").named(Names::pathSegment);
        if (named && selected) {
            reference.at("name").forbidden("name and selector are mutually exclusive");
            reference.at("selector").forbidden("name and selector are mutually exclusive");
        } else if (!named && !selected) {
            reference.add(FieldError.required(reference.path(), "one of name or selector must be specified"));
        }
        LabelValidation.selector(reference.at("selector"));
        reference.at("parameterNotFoundAction").required().oneOf("Allow", "Deny");
    }
}
