package io.myriad.importer.copy;

import java.util.random.RandomGenerator;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Uuids;

/** Completes a manifest that has never been stored with the fields that the API server derives on creation. */
final class GeneratedFields {
    private static final String CONTROLLER_UID = "controller-uid";
    private static final String JOB_NAME = "job-name";
    private static final String BATCH = "batch.kubernetes.io/";

    private GeneratedFields() {}

    static void add(Key key, ObjectNode object, RandomGenerator random) {
        switch (key.kind()) {
            case Key.JOB -> addSelector(key, object, random);
            case "Service" -> addClusterIps(object.withObjectProperty("spec"));
            default -> {}
        }
    }

    private static void addSelector(Key key, ObjectNode job, RandomGenerator random) {
        ObjectNode spec = job.withObjectProperty("spec");
        if (spec.hasNonNull("selector") || spec.path("manualSelector").asBoolean(false)) {
            return;
        }
        ObjectNode metadata = job.withObjectProperty("metadata");
        String uid = metadata.path("uid").stringValue(Uuids.next(random));
        metadata.put("uid", uid);
        spec.putObject("selector").putObject("matchLabels").put(BATCH + CONTROLLER_UID, uid);
        Adaptations.labels(spec.withObjectProperty("template")).put(CONTROLLER_UID, uid)
                .put(BATCH + CONTROLLER_UID, uid).put(JOB_NAME, key.name()).put(BATCH + JOB_NAME, key.name());
    }

    private static void addClusterIps(ObjectNode spec) {
        String address = spec.path("clusterIP").stringValue("");
        if (!address.isEmpty() && spec.path("clusterIPs").isEmpty()) {
            spec.putArray("clusterIPs").add(address);
        }
    }
}
