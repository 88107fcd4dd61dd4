package io.myriad.whatif.manifest;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Workload;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.StandIn;

/** Builds the Jobs and pods with which the copy tries what a workload will do later. */
public final class Trials {
    private static final String JOB_SUFFIX = "-trial";

    private Trials() {}

    /** Makes the containers of a Job or pod succeed as soon as they have started, and returns it. */
    public static ObjectNode completingAtOnce(ObjectNode object) {
        if (PodSpecs.pod(object) instanceof ObjectNode pod) {
            pod.withObjectProperty("metadata").withObjectProperty("annotations").put("myriad.io/run-seconds", "0")
                    .put("myriad.io/exit-code", "0");
        }
        return object;
    }

    /** Returns a Job of a CronJob. */
    public static ObjectNode jobOf(ObjectNode cronJob) {
        ObjectNode job = cronJob.path("spec").path("jobTemplate").deepCopy().asObject().put("apiVersion", "batch/v1")
                .put("kind", "Job");
        job.withObjectProperty("metadata").retain("labels", "annotations").put("name",
                jobName(Key.of(cronJob).name()));
        return completingAtOnce(job);
    }

    /** Returns the name of the Job that is tried for a CronJob. */
    public static String jobName(String cronJob) {
        return cronJob + JOB_SUFFIX;
    }

    /** Returns the CronJob of which {@link #jobOf} would make this Job; any other workload as it is. */
    public static Workload origin(Workload workload) {
        String name = workload.name();
        return workload.kind().equals("Job") && name.endsWith(JOB_SUFFIX)
                ? new Workload("CronJob", workload.namespace(), name.substring(0, name.length() - JOB_SUFFIX.length()))
                : workload;
    }

    /** Returns a new pod like a running one, or like the template of a workload. */
    public static ObjectNode podOf(JsonNode object) {
        ObjectNode pod = PodSpecs.pod(object).deepCopy().asObject().retain("metadata", "spec").put("apiVersion", "v1")
                .put("kind", "Pod");
        pod.withObjectProperty("metadata").retain("labels", "annotations", "ownerReferences").put("generateName",
                "next-");
        return StandIn.unscheduled(pod);
    }

    /** Whether a rollout of a workload stops no old pod before a new one is ready. */
    public static boolean needsSurge(JsonNode spec) {
        JsonNode rolling = spec.path("strategy").path("rollingUpdate");
        String unavailable = rolling.path("maxUnavailable").asString("");
        boolean none = unavailable.endsWith("%")
                ? Long.parseLong(unavailable.replace("%", "")) * spec.path("replicas").asLong(1) < 100
                : unavailable.equals("0");
        return none && !rolling.path("maxSurge").asString("").matches("0%?");
    }
}
