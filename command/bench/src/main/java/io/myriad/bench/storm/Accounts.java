package io.myriad.bench.storm;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;

/** The service accounts of a workspace and their permissions. Closing revokes the permissions outside the workspace. */
final class Accounts implements AutoCloseable {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final long TOKEN_SECONDS = 86_400;

    private final ApiClient client;
    private final Workspace workspace;

    /**
     * Grants all service accounts of the workspace these permissions.
     *
     * @param read the resources that they may read in all namespaces
     * @param written the resources that they may read and write in the workspace
     */
    Accounts(ApiClient client, Workspace workspace, List<GroupVersionResource> read,
            List<GroupVersionResource> written) {
        this.client = client;
        this.workspace = workspace;
        grant("ClusterRole", "", read, List.of("get", "list", "watch"));
        grant("Role", workspace.name(), written,
                List.of("get", "list", "watch", "create", "update", "patch", "delete"));
    }

    private void grant(String kind, String namespace, List<GroupVersionResource> resources, List<String> verbs) {
        ObjectNode role = workspace.owned(RBAC + "/v1", kind);
        ArrayNode rules = role.putArray("rules");
        for (GroupVersionResource resource : resources) {
            ObjectNode rule = rules.addObject();
            rule.putArray("apiGroups").add(resource.group());
            rule.putArray("resources").add(resource.resource());
            verbs.forEach(rule.putArray("verbs")::add);
        }
        client.create(path(kind).in(namespace), role);
        ObjectNode binding = workspace.owned(RBAC + "/v1", kind + "Binding");
        binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", kind).put("name", workspace.name());
        binding.putArray("subjects").addObject().put("apiGroup", RBAC).put("kind", "Group").put("name",
                "system:serviceaccounts:" + workspace.name());
        client.create(path(kind + "Binding").in(namespace), binding);
    }

    private static ApiPath path(String kind) {
        return ApiPath.of(new GroupVersionResource(RBAC, "v1", kind.toLowerCase(Locale.ROOT) + "s"));
    }

    /** Creates service accounts, and returns a token of each. */
    List<String> create(int count) {
        return IntStream.range(0, count).mapToObj(number -> token("agent-" + number)).toList();
    }

    private String token(String name) {
        ApiPath accounts = workspace.path(Resources.SERVICE_ACCOUNTS);
        client.create(accounts, workspace.objects().object("v1", "ServiceAccount", name));
        ObjectNode request = JsonNodes.FACTORY.objectNode().put("apiVersion", "authentication.k8s.io/v1").put("kind",
                "TokenRequest");
        request.putObject("spec").put("expirationSeconds", TOKEN_SECONDS);
        return client.create(accounts.named(name).sub("token"), request).at("/status/token").asString();
    }

    @Override
    public void close() {
        for (String kind : List.of("ClusterRoleBinding", "ClusterRole")) {
            client.delete(path(kind).named(workspace.name()), DeleteOptions.DEFAULT);
        }
    }
}
