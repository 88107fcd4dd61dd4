package io.myriad.apiserver.admission;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Checks on pods that several plugins share. */
public final class Pods {
    private Pods() {}

    /** Returns the pod if the request creates one, otherwise null. */
    public static @Nullable ObjectNode created(AdmissionPlugin.Attributes attributes) {
        return isPod(attributes) && attributes.operation() == AdmissionPlugin.Operation.CREATE
                ? attributes.object()
                : null;
    }

    public static boolean isPod(AdmissionPlugin.Attributes attributes) {
        return attributes.resource().group().isEmpty() && attributes.resource().resource().equals("pods")
                && attributes.subresource().isEmpty();
    }

    /** Whether the pod is the mirror pod of a static pod. */
    public static boolean isMirror(ObjectNode pod) {
        return pod.path("metadata").path("annotations").has("kubernetes.io/config.mirror");
    }
}
