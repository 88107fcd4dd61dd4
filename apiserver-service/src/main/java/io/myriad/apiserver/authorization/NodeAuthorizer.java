package io.myriad.apiserver.authorization;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.selector.FieldSelector;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.pod.PodReferences;

/**
 * Authorizes kubelets ({@code system:node:NAME} in the group {@code system:nodes}): they may read the objects that
 * their pods refer to and write their own objects. The content of writes is checked by the admission plugin
 * NodeRestriction.
 *
 * <p>The static permissions of all nodes come from the ClusterRole {@code system:node}, which has no subjects.
 */
public final class NodeAuthorizer implements Authorizer {
    private static final String NODE_PREFIX = "system:node:";
    private static final String NODES_GROUP = "system:nodes";
    private static final String NODE_NAME = "spec.nodeName";
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource ATTACHMENTS = new GroupVersionResource("storage.k8s.io", "v1",
            "volumeattachments");
    private static final GroupVersionResource SLICES = new GroupVersionResource("resource.k8s.io", "v1",
            "resourceslices");
    private static final GroupVersionResource CERTIFICATE_REQUESTS = new GroupVersionResource("certificates.k8s.io",
            "v1", "podcertificaterequests");
    private static final Set<String> READS = Set.of("get", "list", "watch");
    private static final Set<String> SINGLE = Set.of("get", "create", "update", "patch", "delete");
    private static final Decision NO_OPINION = new Decision(false, "", "");
    private static final Decision ALLOWED = new Decision(true, "", "");

    private final NodeRelations relations;
    private final List<PolicyRule> nodeRules;

    /**
     * @param lookup reads pods and the objects they reference
     * @param nodeRole the ClusterRole {@code system:node}
     */
    public NodeAuthorizer(ObjectLookup lookup, ObjectNode nodeRole) {
        this.relations = new NodeRelations(lookup);
        this.nodeRules = PolicyRule.of(nodeRole.path("rules"));
    }

    /** Returns the node name of a kubelet's identity, which may be empty, or null if the user is not a node. */
    public static @Nullable String nodeName(User user) {
        return user.name().startsWith(NODE_PREFIX) && user.groups().contains(NODES_GROUP)
                ? user.name().substring(NODE_PREFIX.length())
                : null;
    }

    @Override
    public Decision authorize(Attributes request) {
        String node = nodeName(request.user());
        if (node == null) {
            return NO_OPINION;
        }
        if (node.isEmpty()) {
            return denied("unknown node for user \"" + request.user().name() + "\"");
        }
        if (!request.isResource()) {
            return byRules(request);
        }
        String namespace = request.namespace();
        String name = request.name();
        return switch (request.group().isEmpty()
                ? request.resource()
                : request.resource() + "." + request.group()) {
            case "secrets" -> read(request, node, () -> relations.needsSecret(node, namespace, name));
            case "configmaps" -> read(request, node, referred(request, node, PodReferences.Kind.CONFIG_MAP));
            case "persistentvolumeclaims" -> claim(request, node);
            case "persistentvolumes" -> get(request, node, () -> relations.mounts(node, name));
            case "resourceclaims.resource.k8s.io" -> get(request, node,
                    referred(request, node, PodReferences.Kind.RESOURCE_CLAIM));
            case "volumeattachments.storage.k8s.io" -> get(request, node, named(request, node, ATTACHMENTS));
            case "serviceaccounts" -> serviceAccount(request, node);
            case "leases.coordination.k8s.io" -> namespace.equals("kube-node-lease")
                    ? ownName(request, node, "node lease")
                    : denied("can only access leases in the \"kube-node-lease\" system namespace");
            case "csinodes.storage.k8s.io" -> ownName(request, node, "CSINode");
            case "resourceslices.resource.k8s.io" -> slice(request, node);
            case "podcertificaterequests.certificates.k8s.io" -> certificateRequest(request, node);
            case "nodes" -> node(request, node);
            case "pods" -> pod(request, node);
            default -> byRules(request);
        };
    }

    private Decision byRules(Attributes request) {
        return nodeRules.stream().anyMatch(rule -> rule.allows(request)) ? ALLOWED : NO_OPINION;
    }

    private BooleanSupplier referred(Attributes request, String node, PodReferences.Kind kind) {
        return () -> relations.refers(node, kind, request.namespace(), request.name());
    }

    private BooleanSupplier named(Attributes request, String node, GroupVersionResource resource) {
        return () -> relations.names(node, resource, request.namespace(), request.name());
    }

    private static Decision related(Attributes request, String node, BooleanSupplier relation) {
        if (request.name().isEmpty()) {
            return denied("No Object name found");
        }
        return relation.getAsBoolean()
                ? ALLOWED
                : denied("no relationship found between node '" + node + "' and this object");
    }

    private static Decision get(Attributes request, String node, BooleanSupplier relation) {
        if (!request.verb().equals("get")) {
            return denied("can only get individual resources of this type");
        }
        return request.subresource().isEmpty()
                ? related(request, node, relation)
                : denied("cannot get subresource");
    }

    private static Decision read(Attributes request, String node, BooleanSupplier relation) {
        if (!READS.contains(request.verb())) {
            return denied("can only read resources of this type");
        }
        if (!request.subresource().isEmpty()) {
            return denied("cannot read subresource");
        }
        return request.namespace().isEmpty()
                ? denied("can only read namespaced object of this type")
                : related(request, node, relation);
    }

    private Decision claim(Attributes request, String node) {
        BooleanSupplier relation = referred(request, node, PodReferences.Kind.CLAIM);
        if (!request.subresource().equals("status")) {
            return get(request, node, relation);
        }
        return request.verb().equals("update") || request.verb().equals("patch")
                ? related(request, node, relation)
                : denied("can only get/update/patch this type");
    }

    private Decision serviceAccount(Attributes request, String node) {
        BooleanSupplier relation = referred(request, node, PodReferences.Kind.SERVICE_ACCOUNT);
        if (request.verb().equals("get") && request.subresource().isEmpty()) {
            return read(request, node, relation);
        }
        if (!request.verb().equals("create") || request.name().isEmpty()) {
            return denied("can only create tokens for individual service accounts");
        }
        return request.subresource().equals("token")
                ? related(request, node, relation)
                : denied("can only create token subresource of serviceaccount");
    }

    private static Decision ownName(Attributes request, String node, String what) {
        if (!request.subresource().isEmpty()) {
            return denied("cannot authorize " + what + " subresources");
        }
        if (!SINGLE.contains(request.verb())) {
            return denied("can only get, create, update, patch, or delete a " + what);
        }
        return request.verb().equals("create") || request.name().equals(node)
                ? ALLOWED
                : denied("can only access " + what + " with the same name as the requesting node");
    }

    private Decision slice(Attributes request, String node) {
        if (!request.subresource().isEmpty()) {
            return denied("cannot authorize ResourceSlice subresources");
        }
        return switch (request.verb()) {
            case "create" -> ALLOWED;
            case "get", "update", "patch", "delete" -> related(request, node, named(request, node, SLICES));
            case "list", "watch", "deletecollection" -> selects(request, node)
                    ? ALLOWED
                    : denied("can only list/watch/deletecollection resourceslices with nodeName field selector");
            default -> denied("only the following verbs are allowed for a ResourceSlice: get, watch, list, create, "
                    + "update, patch, delete, deletecollection");
        };
    }

    private Decision certificateRequest(Attributes request, String node) {
        if (!request.subresource().isEmpty()) {
            return denied("nodes may not access the status subresource of PodCertificateRequests");
        }
        return switch (request.verb()) {
            case "create" -> ALLOWED;
            case "get" -> related(request, node, named(request, node, CERTIFICATE_REQUESTS));
            case "list", "watch" -> selects(request, node)
                    ? ALLOWED
                    : denied("can only list/watch podcertificaterequests with nodeName field selector");
            default -> denied("nodes may not " + request.verb() + " podcertificaterequests");
        };
    }

    private static Decision node(Attributes request, String node) {
        String verb = request.verb();
        boolean writes = verb.equals("update") || verb.equals("patch");
        return switch (request.subresource()) {
            case "" -> {
                if (!READS.contains(verb)) {
                    yield writes || verb.equals("create") ? ALLOWED : NO_OPINION;
                }
                // Compare only the name, so that a kubelet can get its Node before it exists.
                yield request.name().equals(node)
                        ? ALLOWED
                        : denied("node '" + node + "' cannot read "
                                + (request.name().isEmpty() ? "all nodes" : "'" + request.name() + "'")
                                + ", only its own Node object");
            }
            case "status" -> writes ? ALLOWED : NO_OPINION;
            default -> NO_OPINION;
        };
    }

    private Decision pod(Attributes request, String node) {
        return switch (request.subresource()) {
            case "" -> switch (request.verb()) {
                case "get" -> related(request, node, named(request, node, PODS));
                case "list", "watch" -> {
                    if (selects(request, node)) {
                        yield ALLOWED;
                    }
                    yield request.name().isEmpty()
                            ? denied("can only list/watch pods with spec.nodeName field selector")
                            : related(request, node, named(request, node, PODS));
                }
                case "create", "delete" -> ALLOWED;
                default -> NO_OPINION;
            };
            case "status" -> request.verb().equals("update") || request.verb().equals("patch") ? ALLOWED : NO_OPINION;
            case "eviction" -> request.verb().equals("create") ? ALLOWED : NO_OPINION;
            default -> NO_OPINION;
        };
    }

    /** Whether the request's field selector restricts it to objects of this node. */
    private static boolean selects(Attributes request, String node) {
        try {
            return FieldSelector.parse(request.fieldSelector()).requirements().stream()
                    .anyMatch(one -> one.equal() && one.field().equals(NODE_NAME) && one.value().equals(node));
        } catch (StatusException e) {
            return false;
        }
    }

    private static Decision denied(String reason) {
        return new Decision(false, reason, "");
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        return List.of(); // a node's permissions depend on its pods and cannot be listed as rules
    }

    @Override
    public String rulesError(User user) {
        return nodeName(user) == null ? "" : "node authorizer does not support user rule resolution";
    }
}
