package io.myriad.controller.cronjob;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.value.CronSchedule;
import io.myriad.api.value.JsonValues;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.TransportException;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.pods.Ownership;

/** One sync of a CronJob: deletes old Jobs, updates the status from the others, and creates the Job that is due. */
final class CronJobSync {
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";
    private static final DateTimeFormatter EVENT_TIME = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss Z",
            Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private final CachedObject cronJob;
    private final ObjectNode tree;
    private final JsonNode spec;
    private final CronJobStatus status;
    private final List<OwnedJob> jobs;
    private final CronJobWriter writer;
    private final Instant now;

    CronJobSync(CachedObject cronJob, List<CachedObject> jobs, CronJobWriter writer) {
        this.cronJob = cronJob;
        this.tree = cronJob.tree();
        this.spec = tree.path("spec");
        this.status = CronJobStatus.of(tree);
        this.jobs = jobs.stream().map(OwnedJob::of).sorted(OwnedJob.BY_START).toList();
        this.writer = writer;
        this.now = writer.now();
    }

    Requeue run() {
        removeOld("Complete", "successfulJobsHistoryLimit");
        removeOld("Failed", "failedJobsHistoryLimit");
        RuntimeException failure = null;
        Requeue again = Requeue.NONE;
        try {
            noteJobs();
            again = cronJob.meta().terminating() ? Requeue.NONE : schedule();
        } catch (StatusException | TransportException e) {
            failure = e;
        }
        if (!JsonValues.equal(tree.path("status"), status.tree())) {
            tree.set("status", status.tree());
            writer.status(cronJob, tree);
        }
        if (failure != null) {
            throw failure;
        }
        return again;
    }

    private void removeOld(String ended, String limit) {
        if (!spec.hasNonNull(limit)) {
            return;
        }
        List<OwnedJob> old = jobs.stream().filter(job -> job.ended().equals(ended)).toList();
        for (OwnedJob job : old.subList(0, Math.max(0, old.size() - spec.path(limit).asInt(0)))) {
            delete(job.name(), job.uid());
        }
    }

    private boolean delete(String name, String uid) {
        try {
            writer.delete(cronJob, name);
        } catch (StatusException | TransportException e) {
            writer.warning(cronJob, "FailedDelete", "Deleted job: " + e.getMessage());
            return false;
        }
        status.ended(uid);
        writer.event(cronJob, "SuccessfulDelete", "Deleted job " + name);
        return true;
    }

    private void noteJobs() {
        Set<String> known = new HashSet<>();
        for (OwnedJob job : jobs) {
            known.add(job.uid());
            boolean active = status.isActive(job.uid());
            if (job.ended().isEmpty()) {
                if (!active && !knownToServer(job)) {
                    writer.warning(cronJob, "UnexpectedJob",
                            "Saw a job that the controller did not create or forgot: " + job.name());
                }
                continue;
            }
            if (active) {
                status.ended(job.uid());
                writer.event(cronJob, "SawCompletedJob",
                        "Saw completed job: " + job.name() + ", condition: " + job.ended());
            }
            if (job.ended().equals("Complete")) {
                status.succeeded(job.completion());
            }
        }
        for (JsonNode job : status.active()) {
            String name = job.path("name").asString("");
            if (!known.contains(job.path("uid").asString("")) && writer.get(cronJob, name) == null) {
                writer.event(cronJob, "MissingJob", "Active job went missing: " + name);
                status.ended(job.path("uid").asString(""));
            }
        }
    }

    /** Whether the live CronJob lists the Job as active. The cache may lack a status that another replica wrote. */
    private boolean knownToServer(OwnedJob job) {
        ObjectNode fresh = writer.getLive(cronJob);
        return fresh != null && CronJobStatus.of(fresh).isActive(job.uid());
    }

    private Requeue schedule() {
        String schedule = spec.path("schedule").asString("");
        String zone = spec.path("timeZone").asString("");
        if (spec.hasNonNull("timeZone") && CronSchedule.zone(zone) == null) {
            writer.warning(cronJob, "UnknownTimeZone",
                    "invalid timeZone: \"" + zone + "\": unknown time zone " + zone);
            return Requeue.NONE;
        }
        if (spec.path("suspend").asBoolean(false)) {
            return Requeue.NONE;
        }
        if (schedule.contains("TZ")) {
            writer.warning(cronJob, "UnsupportedSchedule", "CRON_TZ or TZ used in schedule \"" + schedule
                    + "\" is not officially supported, see"
                    + " https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details");
        }
        ScheduleTimes timetable;
        try {
            timetable = timetable(cronJob, tree);
        } catch (IllegalArgumentException e) {
            writer.warning(cronJob, "UnparseableSchedule",
                    "unparseable schedule: \"" + schedule + "\" : " + e.getMessage());
            return Requeue.NONE;
        }
        ScheduleTimes.Due due;
        try {
            due = timetable.due(now);
        } catch (IllegalArgumentException e) {
            writer.warning(cronJob, "InvalidSchedule", "invalid schedule: " + schedule + " : " + e.getMessage());
            return Requeue.NONE;
        }
        Instant scheduled = due.latest();
        if (scheduled != null && due.tooMany()) {
            writer.warning(cronJob, "TooManyMissedTimes", "too many missed start times. Set or decrease"
                    + " .spec.startingDeadlineSeconds or check clock skew");
        }
        if (scheduled != null && mayStart(timetable, scheduled)) {
            start(scheduled);
        }
        Instant last = status.lastRun();
        return Requeue.after(
                new ScheduleTimes(timetable.schedule(), last == null ? timetable.last() : last, null).waitMillis(now));
    }

    /** @throws IllegalArgumentException when the schedule is invalid */
    static ScheduleTimes timetable(CachedObject cronJob, JsonNode tree) {
        JsonNode spec = tree.path("spec");
        ZoneId zone = CronSchedule.zone(spec.path("timeZone").asString(""));
        Instant last = CronJobStatus.of(tree).lastRun();
        return new ScheduleTimes(
                CronSchedule.parse(spec.path("schedule").asString(""), zone == null ? ZoneId.systemDefault() : zone),
                last == null ? cronJob.meta().created() : last,
                spec.hasNonNull("startingDeadlineSeconds")
                        ? Duration.ofSeconds(Timestamps.boundedSeconds(spec.path("startingDeadlineSeconds").asLong(0)))
                        : null);
    }

    private boolean mayStart(ScheduleTimes timetable, Instant scheduled) {
        Duration deadline = timetable.deadline();
        if (deadline != null && scheduled.plus(deadline).isBefore(now)) {
            writer.warning(cronJob, "MissSchedule",
                    "Missed scheduled time to start a job: " + EVENT_TIME.format(scheduled));
            return false;
        }
        if (status.isNameActive(name(scheduled)) || scheduled.equals(status.lastRun())) {
            return false;
        }
        if (spec.path("concurrencyPolicy").asString("").equals("Forbid") && !status.active().isEmpty()) {
            writer.event(cronJob, "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is Forbid");
            return false;
        }
        return true;
    }

    /** Returns the Job's name. It is derived from the scheduled time, so that a run cannot start twice. */
    private String name(Instant scheduled) {
        return cronJob.meta().name() + "-" + scheduled.getEpochSecond() / 60;
    }

    private void start(Instant scheduled) {
        if (spec.path("concurrencyPolicy").asString("").equals("Replace")) {
            for (JsonNode job : status.active()) {
                replace(job.path("name").asString(""), job.path("uid").asString(""));
            }
        }
        ObjectNode created;
        try {
            created = writer.create(cronJob, job(scheduled), scheduled);
        } catch (StatusException | TransportException e) {
            if (!ApiErrors.isNamespaceTerminating(e)) {
                writer.warning(cronJob, "FailedCreate", "Error creating job: " + e.getMessage());
            }
            throw e;
        }
        if (created == null) {
            created = startedBefore(scheduled);
        } else {
            writer.event(cronJob, "SuccessfulCreate", "Created job " + name(scheduled));
        }
        if (created != null) {
            status.started(created, scheduled);
        }
    }

    private void replace(String name, String uid) {
        if (writer.get(cronJob, name) != null && !delete(name, uid)) {
            throw new TransportException("could not replace job " + cronJob.meta().namespace() + "/" + name, false,
                    null);
        }
        status.ended(uid);
    }

    /**
     * Returns the existing Job for this time if the CronJob owns it but does not list it, as after a crash before the
     * status update; otherwise null.
     */
    private @Nullable ObjectNode startedBefore(Instant scheduled) {
        ObjectNode job = writer.get(cronJob, name(scheduled));
        boolean own = job != null && job.path("metadata").path("ownerReferences").valueStream()
                .anyMatch(owner -> owner.path("controller").asBoolean(false)
                        && owner.path("uid").asString("").equals(cronJob.meta().uid()));
        return own && job != null && !status.isActive(job.path("metadata").path("uid").asString("")) ? job : null;
    }

    private ObjectNode job(Instant scheduled) {
        JsonNode template = spec.path("jobTemplate");
        ObjectNode job = tree.objectNode().put("apiVersion", "batch/v1").put("kind", "Job");
        ObjectNode metadata = job.putObject("metadata").put("name", name(scheduled));
        for (String part : List.of("labels", "annotations")) {
            if (!template.path("metadata").path(part).isEmpty()) {
                metadata.set(part, template.path("metadata").path(part).deepCopy());
            }
        }
        ZoneId zone = CronSchedule.zone(spec.path("timeZone").asString("UTC"));
        metadata.withObject("annotations").put(SCHEDULED, DateTimeFormatter.ISO_OFFSET_DATE_TIME
                .format(scheduled.atZone(zone == null ? ZoneOffset.UTC : zone)));
        metadata.putArray("ownerReferences").add(Ownership.controller(cronJob.reference()));
        job.set("spec", template.path("spec"));
        return job;
    }
}
