package io.myriad.apiserver.kind.batch;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.CronSchedule;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.core.pod.PodWarnings;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** The strategies of Jobs and CronJobs. */
public final class JobStrategies {
    private static final String CONTROLLER_UID = "batch.kubernetes.io/controller-uid";
    private static final String JOB_NAME = "batch.kubernetes.io/job-name";
    private static final int CRON_NAME_LIMIT = 52;

    private JobStrategies() {}

    public static Strategy job() {
        return DeclaredStrategy.withStatus().generation().defaults(JobStrategies::jobDefaults)
                .onCreate(JobStrategies::generateSelector).rules(check -> {
                    JobValidation.spec(check.at("spec"));
                    selector(check.at("spec"));
                    JobValidation.name(check);
                }).createRules(JobStrategies::generatedSelector).updateRules((check, old) -> {
                    JobValidation.changes(check, old);
                    // Labels that the stored Job lacks, because an old version created it, are not required.
                    Check template = check.at("spec").at("template");
                    if (!check.has(Feature.MUTABLE_JOB_LABELS)
                            && !template.value().path("metadata").equals(template.old().path("metadata"))) {
                        generatedSelector(check);
                    }
                })
                .statusRules(JobStatusValidation::validate)
                .warnsOfChange(PodTemplateValidation::warnings)
                .selectable(Map.of("status.successful", List.of("status", "succeeded")));
    }

    private static void jobDefaults(ObjectNode job) {
        ObjectNode spec = Defaults.object(job, "spec");
        PodTemplateValidation.labelAsPods(job, spec.path("template").path("metadata").path("labels"));
        boolean onePod = Defaults.absent(spec, "completions") && Defaults.absent(spec, "parallelism");
        if (onePod) {
            spec.put("completions", 1);
        }
        Defaults.number(spec, "parallelism", 1);
        if (Defaults.absent(spec, "backoffLimit")) {
            spec.put("backoffLimit", Defaults.absent(spec, "backoffLimitPerIndex") ? 6 : Integer.MAX_VALUE);
        }
        Defaults.optionalText(spec, "completionMode", "NonIndexed");
        Defaults.flag(spec, "suspend", false);
        Defaults.flag(spec, "manualSelector", false);
        Defaults.optionalText(spec, "podReplacementPolicy",
                Defaults.absent(spec, "podFailurePolicy") ? "TerminatingOrFailed" : "Failed");
        failureConditions(spec);
        PodSpecDefaults.ofTemplate(Defaults.object(spec, "template"));
    }

    private static void failureConditions(JsonNode spec) {
        for (JsonNode rule : spec.path("podFailurePolicy").path("rules")) {
            for (JsonNode condition : rule.path("onPodConditions")) {
                if (condition instanceof ObjectNode object) {
                    Defaults.text(object, "status", "True");
                }
            }
        }
    }

    /** Generates the selector and template labels of a Job from its UID, unless {@code manualSelector} is set. */
    private static void generateSelector(ObjectNode job) {
        ObjectNode spec = Defaults.object(job, "spec");
        if (spec.path("manualSelector").booleanValue(false)) {
            return;
        }
        String uid = job.path("metadata").path("uid").stringValue("");
        String name = job.path("metadata").path("name").stringValue("");
        ObjectNode template = Defaults.object(spec, "template");
        ObjectNode labels = Defaults.object(Defaults.object(template, "metadata"), "labels");
        Map.of(CONTROLLER_UID, uid, "controller-uid", uid, JOB_NAME, name, "job-name", name).forEach((label, value) -> {
            if (!labels.has(label)) {
                labels.put(label, value);
            }
        });
        ObjectNode selected = Defaults.object(Defaults.object(spec, "selector"), "matchLabels");
        if (!selected.has(CONTROLLER_UID)) {
            selected.put(CONTROLLER_UID, uid);
        }
        PodTemplateValidation.labelAsPods(job, labels);
    }

    /**
     * Defaults a workload's labels to those of its pod template. As upstream, both share one map, so the workload also
     * gets the labels generated for its selector.
     */
    private static void selector(Check spec) {
        Check selector = spec.at("selector");
        if (!selector.present()) {
            selector.required();
        }
        LabelValidation.selector(selector);
        PodTemplateValidation.matches(selector, spec.at("template").at("metadata").at("labels"));
    }

    /** Validates the generated selector: clients may send the generated labels, but only with the correct values. */
    private static void generatedSelector(Check check) {
        Check spec = check.at("spec");
        if (spec.at("manualSelector").isTrue() || !spec.at("selector").present()) {
            return;
        }
        String uid = check.at("metadata").at("uid").text();
        String name = check.at("metadata").at("name").text();
        Map<String, String> expected = Map.of(CONTROLLER_UID, uid, "controller-uid", uid, JOB_NAME, name, "job-name",
                name);
        Check labels = spec.at("template").at("metadata").at("labels");
        expected.forEach((label, value) -> {
            Check given = labels.key(label).required("must be '" + value + "'");
            if (!given.is(value)) {
                given.invalid("must be '" + value + "'");
            }
        });
        JsonNode selector = spec.at("selector").value();
        if (PodTemplateValidation.isSelector(selector) && !LabelSelector.of(selector).matches(expected)) {
            spec.at("selector").invalid("`selector` not auto-generated");
        }
    }

    public static Strategy cronJob() {
        return DeclaredStrategy.withStatus().generation().defaults(cron -> {
            ObjectNode spec = Defaults.object(cron, "spec");
            Defaults.text(spec, "concurrencyPolicy", "Allow");
            Defaults.flag(spec, "suspend", false);
            Defaults.number(spec, "successfulJobsHistoryLimit", 3);
            Defaults.number(spec, "failedJobsHistoryLimit", 1);
            ObjectNode job = Defaults.object(Defaults.object(spec, "jobTemplate"), "spec");
            failureConditions(job);
            PodSpecDefaults.ofTemplate(Defaults.object(job, "template"));
        }).warnsOfChange((cron, old) -> {
            List<String> texts = new ArrayList<>(old == null ? PodWarnings.ofName(cron) : List.of());
            texts.addAll(PodTemplateValidation.templateWarnings(cron, old, "spec", "jobTemplate", "spec", "template"));
            return texts;
        }).rules(check -> cron(check.at("spec"))).createRules(check -> {
            Check name = check.at("metadata").at("name");
            if (name.text().length() > CRON_NAME_LIMIT) {
                name.invalid("must be no more than " + CRON_NAME_LIMIT + " characters");
            }
        });
    }

    private static void cron(Check spec) {
        Check schedule = spec.at("schedule").required();
        if (!schedule.empty()) {
            schedule(schedule);
        }
        Check zone = spec.at("timeZone");
        if (zone.present() && CronSchedule.zone(zone.text()) == null) {
            zone.invalid(zone.empty()
                    ? "timeZone must be nil or non-empty string"
                    : "unknown time zone " + zone.text());
        }
        spec.at("startingDeadlineSeconds").min(0);
        spec.at("successfulJobsHistoryLimit").min(0);
        spec.at("failedJobsHistoryLimit").min(0);
        spec.at("concurrencyPolicy").required().oneOf("Allow", "Forbid", "Replace");
        Check job = spec.at("jobTemplate").at("spec");
        JobValidation.spec(job);
        if (job.at("selector").present()) {
            job.at("selector").invalid("`selector` will be auto-generated");
        }
        if (job.at("manualSelector").isTrue()) {
            job.at("manualSelector").oneOf("nil", "false");
        }
    }

    private static void schedule(Check schedule) {
        try {
            CronSchedule.parse(schedule.text(), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            schedule.invalid(String.valueOf(e.getMessage()));
        }
        if (schedule.text().contains("TZ")) {
            schedule.invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
    }
}
