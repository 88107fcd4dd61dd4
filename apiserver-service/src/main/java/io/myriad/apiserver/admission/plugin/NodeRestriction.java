package io.myriad.apiserver.admission.plugin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.NodeAuthorizer;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.pod.PodReferences;

/**
 * Restricts kubelets to their own Node and to the pods bound to it. The node authorizer only sees names; this plugin
 * checks the content of a write. Requests for credentials are checked by {@link NodeCredentials}.
 *
 * <p>Runs in the mutating phase, because later it could no longer tell what the kubelet itself sent.
 */
final class NodeRestriction implements AdmissionPlugin {
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final String LEASES_NAMESPACE = "kube-node-lease";
    private static final String RESTRICTED = "node-restriction.kubernetes.io";
    /** Labels of the kubernetes.io and k8s.io domains that kubelets set themselves. */
    private static final Set<String> KUBELET_LABELS = Set.of("kubernetes.io/hostname", "kubernetes.io/arch",
            "kubernetes.io/os", "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
            "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
            "node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type", "beta.kubernetes.io/os",
            "beta.kubernetes.io/arch", "node.kubernetes.io/windows-build");
    private static final List<String> KUBELET_LABEL_DOMAINS = List.of("kubelet.kubernetes.io", "node.kubernetes.io");
    /** The resource claim fields of the pod status, which the scheduler and controllers own. */
    private static final List<String> CLAIM_STATUSES = List.of("resourceClaimStatuses", "extendedResourceClaimStatus",
            "nodeAllocatableResourceClaimStatuses");
    /** The fields of a PersistentVolumeClaim's status that a node may update during volume expansion. */
    private static final List<String> VOLUME_STATUS = List.of("capacity", "conditions", "allocatedResources",
            "allocatedResourceStatuses");

    private final ObjectLookup lookup;
    private final NodeCredentials credentials;

    /** @param authorizer authorizes token audiences and signers that the node's pods do not reference */
    NodeRestriction(ObjectLookup lookup, Authorizer authorizer) {
        this.lookup = lookup;
        this.credentials = new NodeCredentials(lookup, authorizer);
    }

    @Override
    public String name() {
        return "NodeRestriction";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.CREATE, Operation.UPDATE, Operation.DELETE);
    }

    @Override
    public void admit(Attributes attributes) {
        String node = NodeAuthorizer.nodeName(attributes.user());
        if (node == null) {
            return;
        }
        if (node.isEmpty()) {
            throw attributes.forbidden("could not determine node from user \"" + attributes.user().name() + "\"");
        }
        switch (attributes.resource().groupResource()) {
            case "nodes" -> node(attributes, node);
            case "pods" -> pod(attributes, node);
            case "persistentvolumeclaims" -> claim(attributes, node);
            case "leases.coordination.k8s.io" -> lease(attributes, node);
            case "csinodes.storage.k8s.io" -> driver(attributes, node);
            case "resourceslices.resource.k8s.io" -> slice(attributes, node);
            case "serviceaccounts" -> credentials.token(attributes, node);
            case "certificatesigningrequests.certificates.k8s.io" -> credentials.ofNode(attributes, node);
            case "podcertificaterequests.certificates.k8s.io" -> credentials.ofPod(attributes, node);
            default -> {}
        }
    }

    private void pod(Attributes attributes, String node) {
        switch (attributes.subresource()) {
            case "" -> {
                switch (attributes.operation()) {
                    case CREATE -> mirror(attributes, node, object(attributes));
                    case DELETE -> boundHere(attributes, node, attributes.oldObject(), "can only delete");
                    case UPDATE, CONNECT -> throw attributes.forbidden(
                            "unexpected operation, node \"" + node + "\" can only create and delete mirror pods");
                }
            }
            case "status" -> podStatus(attributes, node);
            case "eviction" -> {
                if (attributes.operation() != Operation.CREATE) {
                    throw attributes.forbidden("unexpected operation " + attributes.operation());
                }
                boundHere(attributes, node, lookup.current(PODS, attributes.namespace(), objectName(attributes)),
                        "can only evict");
            }
            default -> throw attributes.forbidden("unexpected pod subresource \"" + attributes.subresource()
                    + "\", only 'status' and 'eviction' are allowed");
        }
    }

    private void mirror(Attributes attributes, String node, ObjectNode pod) {
        if (!Pods.isMirror(pod)) {
            throw attributes.forbidden("pod does not have \"kubernetes.io/config.mirror\" annotation, node \"" + node
                    + "\" can only create mirror pods");
        }
        if (!nodeOf(pod).equals(node)) {
            throw attributes.forbidden("node \"" + node + "\" can only create pods with spec.nodeName set to itself");
        }
        String wrong = wrongOwner(node, pod.path("metadata").path("ownerReferences"));
        if (!wrong.isEmpty()) {
            throw attributes.forbidden("node \"" + node + "\" " + wrong);
        }
        String needed = PodReferences.firstNeeded(pod);
        if (!needed.isEmpty()) {
            throw attributes.forbidden("node \"" + node + "\" can not create pods that reference " + needed);
        }
    }

    private String wrongOwner(String node, JsonNode owners) {
        JsonNode owner = owners.path(0);
        if (owners.size() != 1 || !owner.path("apiVersion").stringValue("").equals("v1")
                || !owner.path("kind").stringValue("").equals("Node")
                || !owner.path("name").stringValue("").equals(node)) {
            return "can only create pods with an owner reference set to itself";
        }
        if (!owner.path("controller").booleanValue(false)) {
            return "can only create pods with a controller owner reference set to itself";
        }
        if (owner.path("blockOwnerDeletion").booleanValue(false)) {
            return "must not set blockOwnerDeletion on an owner reference";
        }
        ObjectNode found = lookup.current(NODES, "", node);
        if (found == null) {
            throw new StatusException(Status.notFound("nodes", node));
        }
        return NodeCredentials.uid(found).equals(owner.path("uid").stringValue(""))
                ? ""
                : "can only create pods with an owner reference to itself, whose UID is " + NodeCredentials.uid(found);
    }

    private static void podStatus(Attributes attributes, String node) {
        ObjectNode pod = object(attributes);
        ObjectNode old = attributes.oldObject();
        if (old == null) {
            throw attributes.forbidden("unexpected operation " + attributes.operation());
        }
        boundHere(attributes, node, old, "can only update pod status for");
        if (!same(pod.path("metadata").path("labels"), old.path("metadata").path("labels"))) {
            throw attributes.forbidden("node \"" + node + "\" cannot update labels through pod status");
        }
        for (String field : CLAIM_STATUSES) {
            if (!same(pod.path("status").path(field), old.path("status").path(field))) {
                throw attributes.forbidden("node \"" + node + "\" cannot update status." + field);
            }
        }
    }

    private static void boundHere(Attributes attributes, String node, @Nullable ObjectNode pod, String what) {
        if (pod == null) {
            throw new StatusException(Status.notFound("pods", attributes.name()));
        }
        if (!nodeOf(pod).equals(node)) {
            throw attributes.forbidden("node \"" + node + "\" " + what + " pods with spec.nodeName set to itself");
        }
    }

    private static void claim(Attributes attributes, String node) {
        ObjectNode old = attributes.oldObject();
        if (!attributes.subresource().equals("status") || old == null) {
            throw attributes.forbidden("may only update PVC status");
        }
        if (!withoutVolumeStatus(object(attributes)).equals(withoutVolumeStatus(old))) {
            throw attributes.forbidden("node \"" + node + "\" is not allowed to update fields other than status."
                    + String.join(", status.", VOLUME_STATUS));
        }
    }

    private static ObjectNode withoutVolumeStatus(ObjectNode claim) {
        ObjectNode copy = claim.deepCopy();
        if (copy.path("status") instanceof ObjectNode status) {
            status.remove(VOLUME_STATUS);
            if (status.isEmpty()) {
                copy.remove("status");
            }
        }
        // Ignore both: a node may omit the resource version, and every write changes the managed fields.
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("resourceVersion", "managedFields"));
        }
        return copy;
    }

    private static void node(Attributes attributes, String node) {
        String name = objectName(attributes);
        if (!name.equals(node)) {
            throw attributes.forbidden("node \"" + node + "\" is not allowed to modify node \"" + name + "\"");
        }
        ObjectNode object = attributes.object();
        if (object == null || attributes.operation() == Operation.DELETE) {
            return;
        }
        ObjectNode old = attributes.oldObject();
        JsonNode source = object.path("spec").path("configSource");
        if (!source.isEmpty() && (old == null || !source.equals(old.path("spec").path("configSource")))) {
            throw attributes.forbidden("node \"" + node + "\" is not allowed to set configSource");
        }
        if (old != null && !same(object.path("spec").path("taints"), old.path("spec").path("taints"))) {
            throw attributes.forbidden("node \"" + node + "\" is not allowed to modify taints");
        }
        if (old != null && !same(object.path("metadata").path("ownerReferences"),
                old.path("metadata").path("ownerReferences"))) {
            throw attributes.forbidden("node \"" + node + "\" is not allowed to modify ownerReferences");
        }
        Set<String> labels = forbiddenLabels(object.path("metadata").path("labels"),
                old == null ? null : old.path("metadata").path("labels"));
        if (!labels.isEmpty()) {
            throw attributes.forbidden(old == null
                    ? "node \"" + node + "\" is not allowed to set the following labels: " + String.join(", ", labels)
                    : "is not allowed to modify labels: " + String.join(", ", labels));
        }
    }

    /** Returns the added, changed or removed labels that kubelets are not allowed to modify. */
    private static Set<String> forbiddenLabels(JsonNode labels, @Nullable JsonNode old) {
        Set<String> keys = new HashSet<>(labels.propertyNames());
        if (old != null) {
            keys.addAll(old.propertyNames());
            keys.removeIf(key -> labels.path(key).equals(old.path(key)));
        }
        keys.removeIf(NodeRestriction::isKubeletLabel);
        return new TreeSet<>(keys);
    }

    private static boolean isKubeletLabel(String key) {
        int slash = key.indexOf('/');
        String domain = slash < 0 ? "" : key.substring(0, slash);
        if (isIn(domain, RESTRICTED)) {
            return false;
        }
        return !isIn(domain, "kubernetes.io") && !isIn(domain, "k8s.io") || KUBELET_LABELS.contains(key)
                || KUBELET_LABEL_DOMAINS.stream().anyMatch(own -> isIn(domain, own));
    }

    private static boolean isIn(String domain, String parent) {
        return domain.equals(parent) || domain.endsWith("." + parent);
    }

    private static void lease(Attributes attributes, String node) {
        if (!attributes.namespace().equals(LEASES_NAMESPACE)) {
            throw attributes.forbidden("can only access leases in the \"" + LEASES_NAMESPACE + "\" system namespace");
        }
        if (!objectName(attributes).equals(node)) {
            throw attributes.forbidden("can only access node lease with the same name as the requesting node");
        }
    }

    private static void driver(Attributes attributes, String node) {
        if (!objectName(attributes).equals(node)) {
            throw attributes.forbidden("can only access CSINode with the same name as the requesting node");
        }
    }

    /** Checks only creates and deletes: the node authorizer checks updates, and a slice's node name is immutable. */
    private static void slice(Attributes attributes, String node) {
        ObjectNode slice = switch (attributes.operation()) {
            case CREATE -> attributes.object();
            case DELETE -> attributes.oldObject();
            case UPDATE, CONNECT -> null;
        };
        if (slice != null && !nodeOf(slice).equals(node)) {
            throw attributes.forbidden(
                    "can only create or delete ResourceSlices with the same NodeName as the requesting node");
        }
    }

    /** Returns the object's name from the request attributes or, on a create, from the object itself. */
    private static String objectName(Attributes attributes) {
        return attributes.name().isEmpty()
                ? object(attributes).path("metadata").path("name").stringValue("")
                : attributes.name();
    }

    private static String nodeOf(JsonNode object) {
        return object.path("spec").path("nodeName").stringValue("");
    }

    /** Whether two lists or maps are equal, treating absent as empty. */
    private static boolean same(JsonNode one, JsonNode other) {
        return one.isEmpty() && other.isEmpty() || one.equals(other);
    }

    static ObjectNode object(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null) {
            throw attributes.forbidden("unexpected operation " + attributes.operation());
        }
        return object;
    }
}
