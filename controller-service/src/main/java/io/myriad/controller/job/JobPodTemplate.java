package io.myriad.controller.job;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.events.ObjectReference;
import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.PodWriter;

/** Builds the pods of a Job. */
final class JobPodTemplate {
    private static final String INDEX_VARIABLE = "JOB_COMPLETION_INDEX";
    /** The API server appends five characters and limits generated names to 63. */
    private static final int PREFIX_MAX = 58;

    private final ObjectReference job;
    private final JobSpec spec;
    private final ObjectNode pod;

    JobPodTemplate(ObjectReference job, JobSpec spec, JsonNode template) {
        this.job = job;
        this.spec = spec;
        this.pod = PodWriter.fromTemplate(job, template.deepCopy());
        ArrayNode finalizers = pod.withObject("metadata").withArray("finalizers");
        if (finalizers.valueStream().noneMatch(one -> one.asString("").equals(JobPod.FINALIZER))) {
            finalizers.add(JobPod.FINALIZER);
        }
        if (spec.indexed()) {
            for (String kind : List.of("initContainers", "containers")) {
                pod.path("spec").path(kind).forEach(JobPodTemplate::tellIndex);
            }
        }
    }

    private static void tellIndex(JsonNode container) {
        if (container.path("env").valueStream()
                .noneMatch(one -> one.path("name").asString("").equals(INDEX_VARIABLE))) {
            ((ObjectNode) container).withArray("env").addObject().put("name", INDEX_VARIABLE).putObject("valueFrom")
                    .putObject("fieldRef").put("fieldPath", "metadata.labels['" + JobPod.INDEX + "']");
        }
    }

    /** Returns the pod of a non-indexed Job. */
    ObjectNode pod() {
        return pod;
    }

    /**
     * Returns the pod for a completion index.
     *
     * @param replaced the failed pod that it replaces if {@code backoffLimitPerIndex} is set, or null
     */
    ObjectNode pod(int index, @Nullable Pod replaced) {
        ObjectNode made = pod.deepCopy();
        ObjectNode metadata = made.withObject("metadata");
        metadata.withObject("annotations").put(JobPod.INDEX, Integer.toString(index));
        metadata.withObject("labels").put(JobPod.INDEX, Integer.toString(index));
        metadata.put("generateName", prefix(job.name(), "-" + index + "-"));
        made.withObject("spec").put("hostname", job.name() + "-" + index);
        if (spec.indexBackoffLimit() != null) {
            countFailures(metadata.withObject("annotations"), replaced);
        }
        return made;
    }

    private static String prefix(String name, String suffix) {
        return name.substring(0, Math.min(name.length(), PREFIX_MAX - suffix.length())) + suffix;
    }

    /** Sets the annotations in which a pod carries the failure counts of its index. */
    private void countFailures(ObjectNode annotations, @Nullable Pod replaced) {
        JobPod last = replaced == null ? null : replaced.job();
        int failures = 0;
        int ignored = 0;
        if (replaced != null && last != null) {
            boolean ignore = spec.failurePolicy().judge(replaced).ignored();
            failures = last.failures() + (ignore ? 0 : 1);
            ignored = last.ignoredFailures() + (ignore ? 1 : 0);
        }
        annotations.put(JobPod.FAILURES, Integer.toString(failures));
        if (ignored > 0) {
            annotations.put(JobPod.IGNORED_FAILURES, Integer.toString(ignored));
        }
    }
}
