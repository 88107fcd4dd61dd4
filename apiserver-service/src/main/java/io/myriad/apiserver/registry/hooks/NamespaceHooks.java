package io.myriad.apiserver.registry.hooks;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.WriteHooks;

/** Keeps a deleted namespace until its {@code spec.finalizers} are removed. */
public final class NamespaceHooks implements WriteHooks {
    @Override
    public boolean canBeRemoved(ObjectNode namespace) {
        return namespace.path("spec").path("finalizers").isEmpty();
    }

    @Override
    public void adjustMarked(ObjectNode namespace) {
        if (!canBeRemoved(namespace)) {
            Metadata.of(namespace).node().remove("deletionGracePeriodSeconds");
        }
        namespace.withObjectProperty("status").put("phase", "Terminating");
    }
}
