package io.myriad.importer.copy;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.model.simulation.Assumption;
import io.myriad.model.simulation.Imported;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Changes single objects, so that they stay as they are in the copy and depend on nothing outside of it. Pod templates
 * are never changed, since that would start a rollout.
 *
 * @param now the time of the import
 */
record Adaptations(Notes notes, String now) {
    static final String PROVISIONER = SimulatedStorage.PROVISIONER;
    static final String CLAIM_PROVISIONER = "volume.kubernetes.io/storage-provisioner";
    private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
    private static final String UNRESOLVABLE = "external-name.invalid";
    private static final Set<String> PRESSURES = Set.of("MemoryPressure", "DiskPressure", "PIDPressure");

    void apply(Key key, ObjectNode object) {
        switch (key.kind()) {
            case Key.POD -> pod(key, object);
            case Key.NODE -> node(key, object);
            case Key.JOB -> job(key, object);
            case Key.CRON_JOB -> cronJob(key, object);
            case Key.STORAGE_CLASS -> storageClass(key, object);
            case Key.VOLUME -> volume(object);
            case Key.CLAIM -> claim(object);
            case "Namespace" -> activate(object);
            case "Service" -> service(key, object.withObjectProperty("spec"));
            case "HorizontalPodAutoscaler.autoscaling" -> pause(key, object);
            default -> {}
        }
    }

    private void pod(Key key, ObjectNode pod) {
        ObjectNode status = pod.withObjectProperty("status");
        String phase = status.path("phase").asString("");
        if (phase.isEmpty()) {
            status.put("phase", "Pending");
        }
        if (pod.path("spec").path("nodeName").asString("").isEmpty()) {
            return;
        }
        boolean running = phase.equals("Running");
        if (running && !status.hasNonNull("startTime")) {
            status.put("startTime", now); // A pod that has started is not checked against its node again.
        }
        boolean reported = !status.path("containerStatuses").isEmpty() && !status.path("conditions").isEmpty()
                && (!running || !status.path("podIP").asString("").isEmpty());
        annotations(pod).put(Assumption.ANNOTATION, (reported ? Assumption.UNCHANGED : Assumption.HEALTHY).text());
        notes.changed(reported
                ? "pods keep their status, whatever their commands"
                : "pods without a complete status are assumed to be healthy", key);
    }

    private void node(Key key, ObjectNode node) {
        labels(node).put(SimulatedNodes.LABEL, "true");
        annotations(node).remove("volumes.kubernetes.io/controller-managed-attach-detach");
        ObjectNode status = node.withObjectProperty("status")
                .remove(List.of("volumesAttached", "volumesInUse", "daemonEndpoints"));
        // With this runtime, the API server treats the node as simulated even if its label is removed.
        status.withObjectProperty("nodeInfo").put("containerRuntimeVersion",
                SimulatedNodes.RUNTIME_PREFIX + "imported");
        status.withArrayProperty("addresses")
                .removeIf(address -> address.path("type").asString("").equals("InternalDNS"));
        notes.changed("Nodes are simulated", key);
        if (status.path("capacity").isEmpty() && status.path("allocatable").isEmpty()) {
            notes.changed("Nodes without resources have the default ones", key);
        }
        // Otherwise the tolerations of the node's pods would have expired since the dump was taken.
        node.path("spec").path("taints").valueStream().filter(taint -> taint.hasNonNull("timeAdded"))
                .forEach(taint -> taint.asObject().put("timeAdded", now));
        outage(key, node, status.path("conditions"));
    }

    private void outage(Key key, ObjectNode node, JsonNode conditions) {
        String ready = "True";
        for (JsonNode condition : conditions) {
            String type = condition.path("type").asString("");
            String value = condition.path("status").asString("");
            if (type.equals("Ready")) {
                ready = value;
            } else if (PRESSURES.contains(type) && value.equals("True")) {
                annotations(node).remove(NodeOutage.ANNOTATION);
                notes.changed("pressure conditions of Nodes end, so that no pod is evicted", key);
            }
        }
        if (!ready.equals("True")) {
            annotations(node).put(NodeOutage.ANNOTATION,
                    (ready.equals("False") ? NodeOutage.NOT_READY : NodeOutage.UNREACHABLE).text());
            notes.changed("Nodes that were not ready have an outage; 'myriad nodes recover' ends it", key);
        }
    }

    private void job(Key key, ObjectNode job) {
        ObjectNode spec = job.withObjectProperty("spec");
        if (spec.has("activeDeadlineSeconds") || spec.has("ttlSecondsAfterFinished")) {
            spec.remove(List.of("activeDeadlineSeconds", "ttlSecondsAfterFinished"));
            notes.changed("Jobs have no deadline and no TTL", key);
        }
    }

    private void cronJob(Key key, ObjectNode cronJob) {
        if (!cronJob.path("spec").path("suspend").asBoolean(false)) {
            cronJob.withObjectProperty("spec").put("suspend", true);
            pause(key, cronJob);
        }
    }

    private void pause(Key key, ObjectNode object) {
        labels(object).put(Imported.PAUSED_LABEL, "true");
        notes.changed("CronJobs and autoscalers are paused until 'myriad resume'", key);
    }

    private void service(Key key, ObjectNode spec) {
        if (!spec.path("externalName").asString("").isEmpty()) {
            spec.put("externalName", UNRESOLVABLE);
            notes.changed("ExternalName Services point to " + UNRESOLVABLE, key);
        }
    }

    private void storageClass(Key key, ObjectNode storageClass) {
        if (SimulatedStorage.adapt(storageClass)) {
            notes.changed("StorageClasses provision simulated volumes", key);
        }
    }

    /** The simulated provisioner takes over resizing and deleting, so the CSI sidecars' finalizers have to go. */
    private static void volume(ObjectNode volume) {
        if (annotations(volume).has(PROVISIONED_BY)) {
            annotations(volume).put(PROVISIONED_BY, PROVISIONER).remove("pv.kubernetes.io/migrated-to");
        }
        volume.withObjectProperty("metadata").withArrayProperty("finalizers")
                .removeIf(finalizer -> !finalizer.asString("").equals("kubernetes.io/pv-protection"));
    }

    private static void claim(ObjectNode claim) {
        if (claim.path("spec").path("volumeName").asString("").isEmpty()) {
            annotations(claim).remove(List.of(CLAIM_PROVISIONER, "volume.beta.kubernetes.io/storage-provisioner"));
        }
    }

    /** Completes a Namespace that has never been stored. */
    static void activate(ObjectNode namespace) {
        if (!namespace.path("status").has("phase")) {
            namespace.putObject("status").put("phase", "Active");
            namespace.putObject("spec").putArray("finalizers").add("kubernetes");
        }
    }

    static ObjectNode labels(ObjectNode object) {
        return object.withObjectProperty("metadata").withObjectProperty("labels");
    }

    static ObjectNode annotations(ObjectNode object) {
        return object.withObjectProperty("metadata").withObjectProperty("annotations");
    }
}
