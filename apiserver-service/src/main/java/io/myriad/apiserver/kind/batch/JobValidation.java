package io.myriad.apiserver.kind.batch;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.pod.PodSpecValidation;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the spec of jobs and its immutable fields. */
final class JobValidation {
    private static final int PARALLELISM_LIMIT = 100_000;
    private static final int FAILED_INDEXES_LIMIT = 100_000;
    private static final int MANY_COMPLETIONS = 100_000;
    private static final int LIMIT_FOR_MANY_COMPLETIONS = 10_000;
    private static final int RULES_LIMIT = 20;
    private static final int EXIT_CODES_LIMIT = 255;
    private static final int MANAGER_LIMIT = 63;
    private static final int INDEXES_LIMIT_BYTES = 64 << 10;

    private JobValidation() {}

    /** Validates the spec of a Job or job template, except for its selector. */
    static void spec(Check spec) {
        for (String field : new String[]{"parallelism", "completions", "activeDeadlineSeconds", "backoffLimit",
                "ttlSecondsAfterFinished", "backoffLimitPerIndex", "maxFailedIndexes"}) {
            spec.at(field).min(0);
        }
        if (spec.at("maxFailedIndexes").present() && !spec.at("backoffLimitPerIndex").present()) {
            spec.at("backoffLimitPerIndex").required("when maxFailedIndexes is specified");
        }
        Check manager = spec.at("managedBy");
        if (manager.present()) {
            manager.required().matches(Names::domainPrefixedPath);
            manager.fresh().maxLength(MANAGER_LIMIT);
        }
        spec.at("completionMode").oneOfWhenPresent("NonIndexed", "Indexed");
        if (spec.at("completionMode").is("Indexed")) {
            indexed(spec);
        } else {
            for (String field : new String[]{"backoffLimitPerIndex", "maxFailedIndexes", "successPolicy"}) {
                if (spec.at(field).present()) {
                    spec.at(field).fresh().invalid("requires indexed completion mode");
                }
            }
        }
        failurePolicy(spec);
        Check replacement = spec.at("podReplacementPolicy").oneOfWhenPresent("Failed", "TerminatingOrFailed");
        if (spec.at("podFailurePolicy").present() && replacement.is("TerminatingOrFailed")) {
            replacement.add(FieldError.notSupported(replacement.path(), replacement.text(), List.of("Failed")));
        }
        Check template = spec.at("template");
        PodTemplateValidation.metadata(template);
        PodSpecValidation.validate(template.at("spec"), true);
        Check restart = template.at("spec").at("restartPolicy");
        if (restart.is("Always")) {
            restart.fresh().add(FieldError.required(restart.path(), "valid values: \"OnFailure\", \"Never\""));
        } else if (spec.at("podFailurePolicy").present() && restart.is("OnFailure")) {
            restart.invalid("only \"Never\" is supported when podFailurePolicy is specified");
        }
    }

    private static void indexed(Check spec) {
        Check completions = spec.at("completions");
        Check parallelism = spec.at("parallelism");
        Check failed = spec.at("maxFailedIndexes");
        completions.required("when completion mode is Indexed");
        atMost(parallelism, PARALLELISM_LIMIT);
        if (completions.present()) {
            atMost(failed, completions.number());
        }
        atMost(failed, FAILED_INDEXES_LIMIT);
        if (completions.number() > MANY_COMPLETIONS && spec.at("backoffLimitPerIndex").present()) {
            failed.required("must be specified when completions is above " + MANY_COMPLETIONS);
            atMost(parallelism, LIMIT_FOR_MANY_COMPLETIONS);
            atMost(failed, LIMIT_FOR_MANY_COMPLETIONS);
        }
        if (spec.at("successPolicy").present() && completions.present()) {
            successPolicy(spec.at("successPolicy").at("rules"), completions.number());
        }
    }

    private static void atMost(Check number, long limit) {
        if (number.number() > limit) {
            number.fresh().invalid("must be less than or equal to " + limit);
        }
    }

    private static void successPolicy(Check rules, long completions) {
        rules.required("at least one rules must be specified when the successPolicy is specified").tooMany(RULES_LIMIT);
        rules.items(rule -> {
            Check indexes = rule.at("succeededIndexes");
            Check count = rule.at("succeededCount").min(0);
            if (!indexes.present() && !count.present()) {
                rule.add(FieldError.required(rule.path(),
                        "at least one of succeededCount or succeededIndexes must be specified"));
            }
            indexes.maxLength(INDEXES_LIMIT_BYTES);
            long total = CompletedIndexes.count(indexes.text(), completions);
            if (total < 0) {
                indexes.fresh().invalid("error parsing succeededIndexes");
            }
            atMost(count, completions);
            if (indexes.present()) {
                atMost(count, Math.max(total, 0));
            }
        });
    }

    private static void failurePolicy(Check spec) {
        Check rules = spec.at("podFailurePolicy").at("rules").tooMany(RULES_LIMIT);
        Set<String> containers = new HashSet<>();
        for (String list : new String[]{"containers", "initContainers"}) {
            spec.at("template").at("spec").at(list).items(container -> containers.add(container.at("name").text()));
        }
        rules.items(rule -> {
            Check action = rule.at("action").required().oneOf("Count", "FailIndex", "FailJob", "Ignore");
            if (action.is("FailIndex") && !spec.at("backoffLimitPerIndex").present()) {
                action.invalid("requires the backoffLimitPerIndex to be set");
            }
            Check codes = rule.at("onExitCodes");
            Check conditions = rule.at("onPodConditions");
            if (codes.present()) {
                exitCodes(codes, containers);
            }
            conditions.tooMany(RULES_LIMIT).items(condition -> {
                condition.at("type").plain().matches(Names::qualifiedName);
                condition.at("status").required().oneOf("False", "True", "Unknown");
            });
            if (codes.present() && !conditions.empty()) {
                rule.invalid("specifying both OnExitCodes and OnPodConditions is not supported");
            } else if (!codes.present() && conditions.empty()) {
                rule.invalid("specifying one of OnExitCodes and OnPodConditions is required");
            }
        });
    }

    private static void exitCodes(Check codes, Set<String> containers) {
        Check operator = codes.at("operator").required().oneOf("In", "NotIn");
        Check container = codes.at("containerName");
        if (container.present() && !containers.contains(container.text())) {
            container.invalid("must be one of the container or initContainer names in the pod template");
        }
        Check values = codes.at("values");
        if (values.empty()) {
            values.invalid("at least one value is required");
        }
        values.tooMany(EXIT_CODES_LIMIT);
        long[] last = {Long.MIN_VALUE};
        boolean[] ordered = {true};
        values.items(value -> {
            if (operator.is("In") && value.number() == 0) {
                value.invalid("must not be 0 for the In operator");
            }
            ordered[0] &= last[0] <= value.number();
            last[0] = value.number();
        });
        values.unique("", JsonNode::asString);
        if (!ordered[0]) {
            values.fresh().invalid("must be ordered");
        }
    }

    /** Requires that the name of an indexed Job, with the highest index appended, is a valid pod host name. */
    static void name(Check check) {
        Check spec = check.at("spec");
        long completions = spec.at("completions").number();
        Check name = check.at("metadata").at("name");
        if (spec.at("completionMode").is("Indexed") && completions > 0
                && !Names.dns1123Label(name.text() + "-" + (completions - 1)).isEmpty()) {
            name.invalid("will not able to create pod with invalid DNS label");
        }
    }

    /** Validates the immutable fields. Parts of the template are mutable while the Job is suspended and has no pods. */
    static void changes(Check check, ObjectNode old) {
        Check spec = check.at("spec");
        JsonNode before = old.path("spec");
        Check completions = spec.at("completions");
        if (!spec.at("completionMode").is("Indexed")) {
            completions.fresh().unchanged(before.path("completions"));
        } else if (completions.present() && !completions.value().equals(before.path("completions"))
                && completions.number() != spec.at("parallelism").number()) {
            completions.invalid("can only be modified in tandem with spec.parallelism");
        }
        for (String field : new String[]{"selector", "completionMode", "backoffLimitPerIndex", "managedBy"}) {
            spec.at(field).fresh().unchanged(before.path(field));
        }
        spec.at("podFailurePolicy").fresh().unchanged("*PodFailurePolicy", before.path("podFailurePolicy"));
        spec.at("successPolicy").fresh().unchanged("*SuccessPolicy", before.path("successPolicy"));
        Check manager = spec.at("managedBy");
        if (manager.present() && manager.empty() && !before.hasNonNull("managedBy")) {
            manager.invalid("field is immutable"); // an empty managedBy differs from an absent one
        }
        Check template = spec.at("template");
        boolean scheduling = check.has(Feature.MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS)
                ? isWaiting(check)
                : before.path("suspend").booleanValue(false) && !old.path("status").hasNonNull("startTime");
        boolean resources = isWaiting(check) && check.has(Feature.MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS);
        if (!scheduling && !resources) {
            template.fresh().unchanged("PodTemplateSpec", before.path("template"));
            return;
        }
        ObjectNode now = template.value().deepCopy().asObject();
        ObjectNode then = before.path("template").deepCopy().asObject();
        for (ObjectNode either : List.of(now, then)) {
            if (scheduling) {
                withoutScheduling(either);
            }
            if (resources) {
                withoutResources(either.path("spec"));
            }
        }
        // Upstream's error path has "template.spec" as a single element.
        spec.at("template.spec").on(now.path("spec")).unchanged("PodSpec", then.path("spec"));
    }

    /** Whether the stored Job is suspended and has no pods. */
    private static boolean isWaiting(Check update) {
        JsonNode job = update.old();
        JsonNode status = job.path("status");
        boolean suspended = status.path("conditions").valueStream()
                .anyMatch(condition -> condition.path("type").stringValue("").equals("Suspended")
                        && condition.path("status").stringValue("").equals("True"));
        return job.path("spec").path("suspend").booleanValue(false) && status.path("active").longValue(0) == 0
                && (suspended || (update.has(Feature.MUTABLE_UNSTARTED_JOBS) && !status.hasNonNull("startTime")));
    }

    private static void withoutScheduling(ObjectNode template) {
        ObjectNode spec = Defaults.object(template, "spec");
        spec.remove(List.of("nodeSelector", "tolerations", "schedulingGates"));
        if (spec.path("affinity") instanceof ObjectNode affinity) {
            affinity.remove("nodeAffinity");
            if (affinity.isEmpty()) {
                spec.remove("affinity");
            }
        }
    }

    private static void withoutResources(JsonNode spec) {
        for (String list : new String[]{"containers", "initContainers"}) {
            for (JsonNode container : spec.path(list)) {
                ((ObjectNode) container).remove("resources");
            }
        }
    }
}
