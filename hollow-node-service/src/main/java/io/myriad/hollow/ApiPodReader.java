package io.myriad.hollow;

import java.net.HttpURLConnection;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.server.PodReader;

/** Reads nodes, pods, ConfigMaps, Secrets and Services from the API server for the kubelet API. */
record ApiPodReader(ApiClient client) implements PodReader {
    /** Containers get variables for at most this many Services of their namespace. */
    private static final int SERVICES_MAX = 500;

    @Override
    public @Nullable ObjectNode pod(String namespace, String name) {
        return find(Resources.PODS, namespace, name);
    }

    @Override
    public List<ObjectNode> pods(String node) {
        return client.list(ApiPath.of(Resources.PODS), Selection.fields("spec.nodeName=" + node), 0, "").items()
                .stream().map(ApiObject::content).toList();
    }

    @Override
    public @Nullable ObjectNode node(String name) {
        return client.find(ApiPath.of(Resources.NODES).named(name));
    }

    @Override
    public @Nullable ObjectNode configMap(String namespace, String name) {
        return find(Resources.CONFIG_MAPS, namespace, name);
    }

    @Override
    public @Nullable ObjectNode secret(String namespace, String name) {
        return find(Resources.SECRETS, namespace, name);
    }

    @Override
    public @Nullable ObjectNode service(String namespace, String name) {
        return list(namespace, Selection.fields("metadata.name=" + name)).stream().findFirst().orElse(null);
    }

    @Override
    public List<ObjectNode> services(String namespace) {
        return list(namespace, Selection.ALL);
    }

    private List<ObjectNode> list(String namespace, Selection selection) {
        try {
            return client.list(ApiPath.of(Resources.SERVICES).in(namespace), selection, SERVICES_MAX, "").items()
                    .stream()
                    .map(ApiObject::content).toList();
        } catch (StatusException e) {
            if (e.status().code() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of(); // an older role of the nodes
            }
            throw e;
        }
    }

    private @Nullable ObjectNode find(GroupVersionResource resource, String namespace, String name) {
        return ObjectName.isPossible(namespace) && ObjectName.isPossible(name)
                ? client.find(ApiPath.of(resource).in(namespace).named(name))
                : null;
    }
}
