package io.myriad.apiserver.admission.plugin;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Prevents privilege escalation through RBAC: a role may only contain permissions that its author has, and a binding
 * may only refer to such a role, unless the author has the verb {@code escalate} or {@code bind} on it. All updates
 * are checked, because a changed label can aggregate a role into another one. kube-apiserver does this in the storage
 * of these kinds, so it cannot be disabled.
 */
final class RoleEscalation implements AdmissionPlugin {
    private static final String GROUP = "rbac.authorization.k8s.io";
    private static final GroupVersionResource ROLES = new GroupVersionResource(GROUP, "v1", "roles");
    private static final GroupVersionResource CLUSTER_ROLES = new GroupVersionResource(GROUP, "v1", "clusterroles");
    private static final JsonNode EVERYTHING = JsonMapper.shared().readTree("""
            [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}, {"nonResourceURLs": ["*"], "verbs": ["*"]}]""");

    private final ObjectLookup lookup;
    private final RbacAuthorizer rbac;
    private final Authorizer authorizer;

    /** @param lookup reads the roles that bindings refer to */
    RoleEscalation(ObjectLookup lookup, RbacAuthorizer rbac, Authorizer authorizer) {
        this.lookup = lookup;
        this.rbac = rbac;
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "RoleEscalation";
    }

    @Override
    public void validate(Attributes write) {
        ObjectNode object = write.object();
        if (object == null || !write.resource().group().equals(GROUP)
                || write.user().groups().contains(AuthorizerChain.MASTERS)
                || GarbageCollectorFields.isOnlyChange(object, write.oldObject())) {
            return;
        }
        switch (write.resource().resource()) {
            case "roles", "clusterroles" -> role(write, object);
            case "rolebindings", "clusterrolebindings" -> binding(write, object);
            default -> {}
        }
    }

    private void role(Attributes write, ObjectNode role) {
        // An escalate permission restricted by resourceNames does not apply to creates.
        String name = write.operation() == Operation.CREATE ? "" : write.name();
        if (isAuthorized(write, "escalate", write.resource().resource(), name)) {
            return;
        }
        requireHeld(write, role.path("rules"));
        ObjectNode old = write.oldObject();
        boolean aggregates = aggregates(role) || old != null && aggregates(old);
        if (aggregates && !rbac.escalations(write.user(), write.namespace(), EVERYTHING).isEmpty()) {
            throw forbidden(write, "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private static boolean aggregates(ObjectNode role) {
        return !role.path("aggregationRule").path("clusterRoleSelectors").isEmpty();
    }

    private void binding(Attributes write, ObjectNode binding) {
        JsonNode reference = binding.path("roleRef");
        boolean cluster = reference.path("kind").stringValue("").equals("ClusterRole");
        GroupVersionResource roles = cluster ? CLUSTER_ROLES : ROLES;
        String name = reference.path("name").stringValue("");
        if (isAuthorized(write, "bind", roles.resource(), name)) {
            return;
        }
        // Binding a role that does not exist yet would grant any rules added to it later.
        ObjectNode role = lookup.current(roles, cluster ? "" : write.namespace(), name);
        if (role == null) {
            throw new StatusException(Status.notFound(roles.groupResource(), name));
        }
        requireHeld(write, role.path("rules"));
    }

    private boolean isAuthorized(Attributes write, String verb, String resource, String name) {
        return authorizer.authorize(new Authorizer.Attributes(write.user(), verb, write.namespace(), GROUP, "*",
                resource, "", name, "", "")).allowed();
    }

    private void requireHeld(Attributes write, JsonNode rules) {
        List<String> missing = rbac.escalations(write.user(), write.namespace(), rules);
        if (!missing.isEmpty()) {
            String groups = String.join(" ", write.user().groups().stream().map(group -> '"' + group + '"').toList());
            throw forbidden(write, "user \"" + write.user().name() + "\" (groups=[" + groups
                    + "]) is attempting to grant RBAC permissions not currently held:\n" + String.join("\n", missing));
        }
    }

    private static StatusException forbidden(Attributes write, String reason) {
        return new StatusException(Status.forbidden(write.resource().groupResource(), write.name(), reason));
    }
}
