package io.myriad.dashboard.cluster;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.control.client.ApiObject;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A cluster that is built from YAML. In it, {@code @N} is the time N seconds before the present. */
public final class ClusterFixture {
    public static final String READY = "phase: Running, conditions: [{type: Ready, status: 'True'}]";
    public static final String OOM = """
            phase: Running, containerStatuses: [{name: app, state: {waiting: {reason: CrashLoopBackOff}},
              lastState: {terminated: {reason: OOMKilled, exitCode: 137}}}]""";
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Pattern AGO = Pattern.compile("@(\\d+)");

    private final List<NodeState> nodes = List.of(node("up", "True"), node("lost", "Unknown"));
    private final List<WorkloadState> workloads = new ArrayList<>();
    private final List<PodState> pods = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();

    public static NodeState node(String name, String ready) {
        return NodeState.of(object(
                "{apiVersion: v1, kind: Node, metadata: {name: %s}, status: {conditions: [{type: Ready, status: '%s'}]}}"
                        .formatted(name, ready)));
    }

    /** Returns the metadata of an object that the workload {@code web} of a kind controls. */
    public static String ownedBy(String kind) {
        return "ownerReferences: [{apiVersion: apps/v1, kind: %s, name: web, controller: true}]".formatted(kind);
    }

    /** Adds a workload, whose UID is its name. */
    public void workload(String kind, String name, String metadata, String spec, String status) {
        workloads.add(WorkloadState.of(object(
                "{apiVersion: %s/v1, kind: %s, metadata: {name: %s, uid: %s, namespace: shop, %s}, spec: {%s}, status: {%s}}"
                        .formatted(kind.endsWith("Job") ? "batch" : "apps", kind, name, name, metadata, spec,
                                status))));
    }

    /** Adds a pod, whose name and UID are {@code pod-N}. Node {@code up} is ready, and {@code lost} is not. */
    public void pod(String metadata, String spec, String status) {
        pods.add(PodState.of(object("""
                {apiVersion: v1, kind: Pod, spec: {%s}, status: {%s},
                 metadata: {name: pod-%s, uid: pod-%s, namespace: shop, creationTimestamp: @30, %s}}"""
                .formatted(spec, status, pods.size(), pods.size(), metadata))));
    }

    void warning(String uid, String fields) {
        warnings.add(Warning.of(object(
                "{apiVersion: v1, kind: Event, metadata: {name: a}, involvedObject: {uid: %s}, %s}".formatted(uid,
                        fields))));
    }

    public List<PodState> pods() {
        return pods;
    }

    public Overview overview() {
        PodTotals totals = new PodTotals();
        pods.forEach(pod -> totals.added(pod.info().key(), pod, true));
        return Overview.of(nodes, workloads, totals.snapshot(),
                uid -> warnings.stream().filter(one -> one.uid().equals(uid)).toList(), NOW.toEpochMilli());
    }

    private static ApiObject object(String yaml) {
        String dated = AGO.matcher(yaml).replaceAll(ago -> "'" + NOW.minusSeconds(Long.parseLong(ago.group(1))) + "'");
        return ApiObject.of(YamlReader.read(dated.getBytes(UTF_8)));
    }
}
