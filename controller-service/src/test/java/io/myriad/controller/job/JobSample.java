package io.myriad.controller.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.Samples;

/**
 * A Job in a table of a test. Its pods are words such as {@code P 3:R F=2@15}: the completion index, the state (Pending, Running,
 * Succeeded, Failed, Deleted while it ran, or in lower case for those that were counted), the exit code, the second of its end and
 * after {@code #} how often the index failed before.
 */
final class JobSample {
    private static final Pattern POD = Pattern
            .compile("(?:(\\d+):)?([PRSFDprsfd])(?:=(\\d+))?(?:!(\\w+))?(?:@(\\d+))?(?:#(\\d+))?");

    final JobSpec spec;
    final JobStatus status;
    final JobPods pods;
    final JobProgress tally;

    JobSample(String spec, String status, String pods) {
        ObjectNode defaults = Samples.json("{'parallelism':1,'backoffLimit':6,'template':{'spec':{}}}");
        defaults.setAll(Samples.json("{" + spec + "}"));
        this.spec = JobSpec.of(defaults);
        this.status = new JobStatus(Samples.json("{" + status + "}"));
        List<Pod> made = new ArrayList<>();
        for (String word : pods.isBlank() ? new String[0] : pods.strip().split(" +")) {
            made.add(pod("p" + made.size(), word));
        }
        this.pods = new JobPods(this.spec, made, Set.of());
        this.tally = JobProgress.of(this.spec, this.status, this.pods);
    }

    static Pod pod(String name, String word) {
        Matcher parts = POD.matcher(word);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a pod: " + word);
        }
        char state = word.charAt(parts.start(2));
        ObjectNode tree = Samples.json("{'metadata':{'namespace':'ns','creationTimestamp':'" + Samples.at(0)
                + "','resourceVersion':'1'},'spec':{'nodeName':'n'},'status':{}}");
        ObjectNode metadata = tree.withObject("metadata").put("name", name).put("uid", "uid-" + name);
        if (Character.isUpperCase(state)) {
            metadata.withArray("finalizers").add(JobPod.FINALIZER);
        }
        annotate(metadata, JobPod.INDEX, parts.group(1));
        annotate(metadata, JobPod.FAILURES, parts.group(6));
        String end = Samples.at(parts.group(5) == null ? 0 : Long.parseLong(parts.group(5)));
        ObjectNode status = tree.withObject("status").put("phase", switch (Character.toUpperCase(state)) {
            case 'P' -> "Pending";
            case 'S' -> "Succeeded";
            case 'F' -> "Failed";
            default -> "Running";
        });
        if (Character.toUpperCase(state) == 'D') {
            metadata.put("deletionTimestamp", end);
        }
        if (Character.toUpperCase(state) == 'R') {
            status.withArray("conditions").addObject().put("type", "Ready").put("status", "True");
        }
        if (parts.group(4) != null) {
            status.withArray("conditions").addObject().put("type", parts.group(4)).put("status", "True");
        }
        if (Character.toUpperCase(state) == 'F' || Character.toUpperCase(state) == 'S') {
            int code = parts.group(3) == null ? state == 'F' ? 1 : 0 : Integer.parseInt(parts.group(3));
            status.withArray("containerStatuses").addObject().put("name", "main").withObject("state")
                    .withObject("terminated").put("exitCode", code).put("finishedAt", end);
        }
        return Samples.pod(tree);
    }

    private static void annotate(ObjectNode metadata, String annotation, @Nullable String value) {
        if (value != null) {
            metadata.withObject("annotations").put(annotation, value);
        }
    }

    @Nullable
    Outcome outcome(long second) {
        Outcome decided = Outcome.decided(status);
        return decided != null
                ? decided
                : Outcome.of(spec, pods, tally, Samples.START, Samples.START.plusSeconds(second));
    }

    /** What is to be done with pods, such as {@code create 0 2}, {@code delete p1} or {@code wait 10}. */
    String plan(long second) {
        PodBackoff backoff = PodBackoff.NONE.after(tally.newlySucceeded(), tally.newlyFailed());
        PodPlan plan = PodPlan.of(spec, pods, tally, backoff, Samples.START.plusSeconds(second));
        List<String> words = new ArrayList<>();
        if (!plan.delete().isEmpty()) {
            words.add("delete " + plan.delete().stream().map(pod -> pod.meta().name()).sorted()
                    .collect(Collectors.joining(" ")));
        }
        if (plan.create() > 0) {
            words.add("create " + (spec.indexed()
                    ? plan.indexes().stream().map(String::valueOf).collect(Collectors.joining(" "))
                    : plan.create()));
        }
        if (plan.waitMillis() > 0) {
            words.add("wait " + plan.waitMillis() / 1000);
        }
        return String.join(", ", words);
    }
}
