package io.myriad.controller.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Timestamps;

/** Reads a {@link JobPod} from a pod. Thread-safe. */
final class JobPodReader {
    /** Running pods have few distinct values, so those are interned. */
    private final Interner<JobPod> running = new Interner<>();

    /** Returns null for a pod with neither the tracking finalizer nor a completion index. */
    @Nullable
    JobPod read(ObjectView pod) {
        ObjectView metadata = pod.at("metadata");
        boolean tracked = false;
        for (ObjectView finalizer : metadata.at("finalizers")) {
            tracked |= finalizer.text().equals(JobPod.FINALIZER);
        }
        int index = number(metadata, JobPod.INDEX, -1);
        if (!tracked && index < 0) {
            return null;
        }
        ObjectView status = pod.at("status");
        String phase = status.at("phase").text();
        boolean ended = phase.equals("Succeeded") || phase.equals("Failed")
                || metadata.at("deletionTimestamp").isPresent();
        JobPod read = new JobPod(tracked, index, number(metadata, JobPod.FAILURES, 0),
                number(metadata, JobPod.IGNORED_FAILURES, 0), restarts(status),
                tracked && ended ? ending(pod, status) : null);
        return read.ending() == null ? running.intern(read) : read;
    }

    private static int number(ObjectView metadata, String annotation, int fallback) {
        ObjectView value = metadata.at("annotations").at(annotation);
        if (!value.isPresent()) {
            return fallback; // the common case, which must not pay for an exception
        }
        try {
            int number = Integer.parseInt(value.text());
            return number < 0 ? fallback : number;
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    private static int restarts(ObjectView status) {
        int restarts = 0;
        for (String kind : List.of("initContainerStatuses", "containerStatuses")) {
            for (ObjectView container : status.at(kind)) {
                restarts += (int) container.at("restartCount").integer();
            }
        }
        return restarts;
    }

    private static JobPod.Termination ending(ObjectView pod, ObjectView status) {
        List<JobPod.Exit> exits = new ArrayList<>(1);
        for (String kind : List.of("containerStatuses", "initContainerStatuses")) {
            for (ObjectView container : status.at(kind)) {
                ObjectView terminated = container.at("state").at("terminated");
                if (terminated.isPresent()) {
                    exits.add(new JobPod.Exit(container.at("name").text(),
                            (int) terminated.at("exitCode").integer()));
                }
            }
        }
        List<JobPod.Condition> conditions = new ArrayList<>();
        for (ObjectView condition : status.at("conditions")) {
            conditions.add(new JobPod.Condition(condition.at("type").text(),
                    condition.at("status").text()));
        }
        return new JobPod.Termination(time(pod, status), List.copyOf(exits), List.copyOf(conditions));
    }

    /**
     * Estimates a pod's finish time from its last container exit, else from when it became not ready, else from its
     * deletion.
     */
    private static Instant time(ObjectView pod, ObjectView status) {
        Instant time = lastExit(pod, status);
        for (ObjectView condition : status.at("conditions")) {
            if (time == null && condition.at("type").text().equals("Ready")
                    && condition.at("status").text().equals("False")) {
                time = PodReader.time(condition.at("lastTransitionTime"));
            }
        }
        ObjectView metadata = pod.at("metadata");
        Instant deletion = PodReader.time(metadata.at("deletionTimestamp"));
        if (time == null && deletion != null) {
            time = deletion
                    .minusSeconds(Timestamps.boundedSeconds(metadata.at("deletionGracePeriodSeconds").integer()));
        }
        Instant creation = PodReader.time(metadata.at("creationTimestamp"));
        return time != null ? time : creation != null ? creation : Instant.EPOCH;
    }

    /** Returns when the last container or sidecar terminated, or null if one has not. */
    private static @Nullable Instant lastExit(ObjectView pod, ObjectView status) {
        Set<String> sidecars = new HashSet<>();
        for (ObjectView container : pod.at("spec").at("initContainers")) {
            if (container.at("restartPolicy").text().equals("Always")) {
                sidecars.add(container.at("name").text());
            }
        }
        List<ObjectView> containers = new ArrayList<>();
        status.at("containerStatuses").forEach(containers::add);
        for (ObjectView container : status.at("initContainerStatuses")) {
            if (sidecars.contains(container.at("name").text())) {
                containers.add(container);
            }
        }
        Instant last = null;
        for (ObjectView container : containers) {
            Instant exit = PodReader.time(container.at("state").at("terminated").at("finishedAt"));
            if (exit == null) {
                return null;
            }
            last = last == null || exit.isAfter(last) ? exit : last;
        }
        return last;
    }
}
