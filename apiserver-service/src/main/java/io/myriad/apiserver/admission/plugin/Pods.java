package io.myriad.apiserver.admission.plugin;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;

/** Checks on pods that several plugins share. */
final class Pods {
    private Pods() {}

    /** Returns the pod if the request creates one, otherwise null. */
    static @Nullable ObjectNode created(AdmissionPlugin.Attributes attributes) {
        return isPod(attributes) && attributes.operation() == AdmissionPlugin.Operation.CREATE
                ? attributes.object()
                : null;
    }

    static boolean isPod(AdmissionPlugin.Attributes attributes) {
        return attributes.resource().group().isEmpty() && attributes.resource().resource().equals("pods")
                && attributes.subresource().isEmpty();
    }

    /** Whether the pod is the mirror pod of a static pod. */
    static boolean isMirror(ObjectNode pod) {
        return pod.path("metadata").path("annotations").has("kubernetes.io/config.mirror");
    }
}
