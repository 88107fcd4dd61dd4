package io.myriad.apiserver.kind.batch;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/**
 * Validates updates of a job's status. Most rules only apply to fields that an update changes, so that jobs with an
 * invalid status can still be updated.
 */
final class JobStatusValidation {
    private static final List<String> TERMINAL = List.of("Failed", "Complete", "FailureTarget", "SuccessCriteriaMet");

    private final Check status;
    private final JsonNode now;
    private final JsonNode before;
    private final JsonNode spec;

    private JobStatusValidation(Check status, JsonNode before, JsonNode spec) {
        this.status = status;
        this.now = status.value();
        this.before = before;
        this.spec = spec;
    }

    static void validate(Check job, ObjectNode old) {
        JobStatusValidation rules = new JobStatusValidation(job.at("status"), old.path("status"),
                job.at("spec").value());
        rules.counts();
        rules.conditions();
        rules.times();
        rules.indexes();
    }

    private boolean is(String type) {
        return is(now, type, "True");
    }

    private boolean was(String type) {
        return is(before, type, "True");
    }

    private static boolean is(JsonNode status, String type, String value) {
        return status.path("conditions").valueStream()
                .anyMatch(condition -> condition.path("type").stringValue("").equals(type)
                        && condition.path("status").stringValue("").equals(value));
    }

    private boolean finished() {
        return is("Complete") || is("Failed");
    }

    private boolean changed(String... fields) {
        for (String field : fields) {
            boolean condition = Character.isUpperCase(field.charAt(0));
            if (condition ? is(field) != was(field) : !TreeComparison.same(now.path(field), before.path(field))) {
                return true;
            }
        }
        return false;
    }

    private void counts() {
        for (String field : new String[]{"active", "succeeded", "failed", "ready", "terminating"}) {
            status.at(field).min(0);
        }
        Set<String> seen = new HashSet<>();
        Check uncounted = status.at("uncountedTerminatedPods");
        for (String list : new String[]{"succeeded", "failed"}) {
            uncounted.at(list).items(uid -> {
                if (uid.empty()) {
                    uid.invalid("must not be empty");
                } else if (!seen.add(uid.text())) {
                    uid.duplicate();
                }
            });
        }
        if (finished() && changed("Complete", "Failed", "active") && status.at("active").number() > 0) {
            status.at("active").fresh().invalid("active>0 is invalid for finished job");
        }
        if (finished() && changed("Complete", "Failed", "terminating") && status.at("terminating").number() > 0) {
            status.at("terminating").fresh().invalid("terminating>0 is invalid for finished job");
        }
        if (finished() && changed("Complete", "Failed", "uncountedTerminatedPods") && !seen.isEmpty()) {
            uncounted.invalid("must be empty for finished job");
        }
        if (changed("ready", "active") && status.at("ready").present()
                && status.at("ready").number() > status.at("active").number()) {
            status.at("ready").fresh().invalid("cannot set more ready pods than active");
        }
        boolean elastic = spec.path("completionMode").stringValue("").equals("Indexed")
                && spec.path("completions").equals(spec.path("parallelism"));
        for (String field : elastic ? new String[]{"failed"} : new String[]{"failed", "succeeded"}) {
            if (status.at(field).number() < before.path(field).longValue(0)) {
                status.at(field).fresh().invalid("cannot decrease the " + field + " counter");
            }
        }
    }

    private void conditions() {
        if (changed("Complete", "Failed") && is("Complete") && is("Failed")) {
            refuse("cannot set Complete=True and Failed=true conditions");
        }
        if (changed("Complete", "FailureTarget") && is("Complete") && is("FailureTarget")) {
            refuse("cannot set Complete=True and FailureTarget=true conditions");
        }
        if (changed("Failed", "failedIndexes") && is("Failed") && !is("FailureTarget")) {
            refuse("cannot set Failed=True condition without the FailureTarget=true condition");
        }
        if (changed("Complete", "SuccessCriteriaMet") && is("Complete") && !is("SuccessCriteriaMet")) {
            refuse("cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
        }
        for (String failure : new String[]{"Failed", "FailureTarget"}) {
            if (is("SuccessCriteriaMet") && is(failure)) {
                refuse("cannot set SuccessCriteriaMet=True and " + failure + "=true conditions");
            }
        }
        for (String type : TERMINAL) {
            if (was(type) && !is(type)) {
                refuse("cannot disable the terminal " + type + "=True condition");
            }
        }
        if (was("Complete") && !was("SuccessCriteriaMet") && is("SuccessCriteriaMet")) {
            refuse("cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions");
        }
    }

    private void refuse(String detail) {
        status.at("conditions").invalid(detail);
    }

    private void times() {
        Check start = status.at("startTime");
        Check end = status.at("completionTime");
        boolean empty = spec.path("suspend").booleanValue(false) && spec.path("completions").longValue(-1) == 0;
        if (changed("Complete", "completionTime") && end.present() != is("Complete")) {
            if (end.present()) {
                end.invalid("cannot set completionTime when there is no Complete=True condition");
            } else {
                end.add(FieldError.required(end.path(), "completionTime is required for Complete jobs"));
            }
        }
        if (changed("startTime", "completionTime") && start.present() && end.present()
                && instant(end).isBefore(instant(start))) {
            end.fresh().invalid("must be equal to or after `startTime`");
        }
        if (finished() && !start.present() && changed("Complete", "Failed", "startTime") && !empty) {
            start.required("startTime is required for finished job");
        }
        if (end.present() && before.hasNonNull("completionTime")) {
            end.fresh().unchanged(before.path("completionTime"));
        }
        boolean resumes = is(before, "Suspended", "True") && is(now, "Suspended", "False");
        if (before.hasNonNull("startTime") && !resumes && !spec.path("suspend").booleanValue(false)) {
            start.fresh().unchanged(before.path("startTime"), "field is immutable for unsuspended job once set");
        }
    }

    private static Instant instant(Check time) {
        return Timestamps.parse(time.text());
    }

    private void indexes() {
        Check completed = status.at("completedIndexes");
        Check failed = status.at("failedIndexes");
        long completions = spec.path("completions").longValue(-1);
        if (changed("completedIndexes")) {
            if (completions >= 0 && CompletedIndexes.count(completed.text(), completions) < 0) {
                completed.invalid("error parsing completedIndexes");
            }
            if (!completed.empty() && !spec.path("completionMode").stringValue("").equals("Indexed")) {
                completed.fresh()
                        .invalid("cannot set non-empty completedIndexes when non-indexed completion mode");
            }
        }
        boolean appeared = failed.present() && !before.hasNonNull("failedIndexes");
        if (appeared || changed("failedIndexes") && failed.present()) {
            if (!spec.hasNonNull("backoffLimitPerIndex")) {
                failed.invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
            } else if (completions >= 0 && CompletedIndexes.count(failed.text(), completions) < 0) {
                failed.invalid("error parsing failedIndexes");
            }
        }
        if (changed("failedIndexes", "completedIndexes") && failed.present() && completions >= 0
                && CompletedIndexes.overlap(completed.text(), failed.text(), completions)) {
            failed.fresh().invalid("failedIndexes and completedIndexes overlap");
        }
    }
}
