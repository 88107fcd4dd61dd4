package io.myriad.bench.storm;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;

/** The service accounts of a workspace and their permissions. Closing revokes the permissions outside the workspace. */
final class Accounts implements AutoCloseable {
    private static final String RBAC = "rbac.authorization.k8s.io";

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
        workspace.bind(kind, workspace.name());
    }

    private static ApiPath path(String kind) {
        return ApiPath.of(new GroupVersionResource(RBAC, "v1", kind.toLowerCase(Locale.ROOT) + "s"));
    }

    /** Creates service accounts, and returns a token of each. */
    List<String> create(int count) {
        return IntStream.range(0, count).mapToObj(number -> workspace.token("agent-" + number)).toList();
    }

    @Override
    public void close() {
        for (String kind : List.of("ClusterRoleBinding", "ClusterRole")) {
            client.delete(path(kind).named(workspace.name()), DeleteOptions.DEFAULT);
        }
    }
}
