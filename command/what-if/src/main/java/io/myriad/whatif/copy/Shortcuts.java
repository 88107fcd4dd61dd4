package io.myriad.whatif.copy;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.SimulatedStorage;
import io.myriad.whatif.manifest.Trials;

/** Changes the objects that are deployed to a copy, so that nothing waits for time or for a program that does not run. */
final class Shortcuts implements AdmissionPlugin {
    @Override
    public String name() {
        return "WhatIfShortcuts";
    }

    @Override
    public void admit(Attributes request) {
        ObjectNode object = request.object();
        if (object == null || !request.subresource().isEmpty()) {
            return;
        }
        ObjectNode old = request.oldObject();
        JsonNode spec = object.path("spec");
        switch (Key.kindName(request.kind())) {
            case Key.JOB, Key.POD -> {
                if (old == null && Hooks.isOne(object)) {
                    Trials.completingAtOnce(object);
                }
            }
            case Key.DEPLOYMENT, Key.STATEFUL_SET, Key.DAEMON_SET, Key.REPLICA_SET, "ReplicationController" -> {
                // An invalid value stays, so that it is refused.
                int seconds = spec.path("minReadySeconds").asInt(0);
                if (seconds > 0 && seconds < spec.path("progressDeadlineSeconds").asInt(Integer.MAX_VALUE)) {
                    spec.asObject().remove("minReadySeconds");
                }
            }
            case Key.STORAGE_CLASS -> {
                String provisioner = object.path("provisioner").asString("");
                if (!provisioner.isEmpty() && (old == null || SimulatedStorage.original(old).equals(provisioner))) {
                    SimulatedStorage.adapt(object);
                }
            }
            case Key.DEFINITION -> {
                // A definition with a placeholder for its bundle is not established until a controller injects one.
                if (spec.path("conversion").path("webhook").path("clientConfig") instanceof ObjectNode client) {
                    client.remove("caBundle");
                }
            }
            default -> {}
        }
    }
}
