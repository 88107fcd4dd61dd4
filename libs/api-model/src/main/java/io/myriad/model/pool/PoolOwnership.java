package io.myriad.model.pool;

import java.net.URI;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * The ConfigMap in which a simulator records that it has applied its pools to a cluster's data. A Node that no pool has is
 * deleted only if this record exists; otherwise the Node came with restored data, and is retained. A restore deletes the
 * ConfigMap, and in a clone it names another API server.
 *
 * @param namePrefix the simulator's {@code --node-name-prefix}; simulators with different prefixes have separate entries
 * @param server the API server in the simulator's kubeconfig
 */
public record PoolOwnership(String namePrefix, URI server) {
    public static final String NAMESPACE = "kube-system";
    public static final String NAME = "myriad-pool-ownership";

    /** Returns the key of this simulator's entry, which is also its field manager. */
    public String key() {
        return "hollow-nodes-" + PoolNodes.digest(namePrefix);
    }

    /** Whether the ConfigMap has this simulator's entry. */
    public boolean isRecordedIn(JsonNode configMap) {
        return configMap.path("data").path(key()).asString("").equals(server.toString());
    }

    /** Returns the ConfigMap with only this simulator's entry, for server-side apply. */
    public ObjectNode configMap() {
        ObjectNode configMap = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
        configMap.putObject("metadata").put("name", NAME).put("namespace", NAMESPACE);
        configMap.putObject("data").put(key(), server.toString());
        return configMap;
    }
}
