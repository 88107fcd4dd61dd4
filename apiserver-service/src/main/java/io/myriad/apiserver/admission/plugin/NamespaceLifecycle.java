package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.ObjectLookup;

import static java.util.Objects.requireNonNull;

/**
 * Rejects objects in namespaces that do not exist or are terminating, and protects the system namespaces from
 * deletion.
 */
final class NamespaceLifecycle implements AdmissionPlugin {
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    private static final Set<String> IMMORTAL = Set.of("default", "kube-system", "kube-public");
    /** Access reviews are allowed even if the namespace does not exist, as upstream. */
    private static final Set<String> WITHOUT_NAMESPACE = Set.of("localsubjectaccessreviews");

    private final ObjectLookup lookup;

    NamespaceLifecycle(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    @Override
    public String name() {
        return "NamespaceLifecycle";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.CREATE, Operation.UPDATE, Operation.DELETE);
    }

    /** Runs before all other plugins, whose errors, such as a missing ServiceAccount, would hide the cause. */
    @Override
    public void admit(Attributes attributes) {
        String resource = attributes.resource().resource();
        boolean namespaces = resource.equals("namespaces") && attributes.resource().group().isEmpty();
        if (namespaces) {
            if (attributes.operation() == Operation.DELETE && IMMORTAL.contains(attributes.name())) {
                throw attributes.forbidden("this namespace may not be deleted");
            }
            return;
        }
        if (attributes.namespace().isEmpty() || attributes.operation() != Operation.CREATE
                || WITHOUT_NAMESPACE.contains(resource)) {
            return;
        }
        ObjectNode namespace = namespace(attributes.namespace());
        if (namespace == null) {
            throw new StatusException(Status.notFound("namespaces", attributes.namespace()));
        }
        if (namespace.path("metadata").has("deletionTimestamp")
                || namespace.path("status").path("phase").stringValue("").equals("Terminating")) {
            throw new StatusException(terminating(attributes));
        }
    }

    private @Nullable ObjectNode namespace(String name) {
        ObjectNode cached = lookup.cached(NAMESPACES, "", name);
        // Fall back to a live lookup: the namespace may be too new for the cache.
        return cached != null ? cached : lookup.current(NAMESPACES, "", name);
    }

    private static Status terminating(Attributes attributes) {
        String reason = "unable to create new content in namespace " + attributes.namespace()
                + " because it is being terminated";
        Status.Cause cause = new Status.Cause("NamespaceTerminating",
                "namespace " + attributes.namespace() + " is being terminated", "metadata.namespace");
        Status forbidden = attributes.forbidden(reason).status();
        Status.Details details = requireNonNull(forbidden.details());
        return new Status(forbidden.code(), forbidden.reason(), forbidden.message(),
                new Status.Details(details.name(), details.group(), details.kind(), "", List.of(cause), 0));
    }
}
