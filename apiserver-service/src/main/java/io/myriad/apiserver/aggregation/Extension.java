package io.myriad.apiserver.aggregation;

import java.util.Collection;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.client.Endpoint;

/**
 * An aggregated API with its last known discovery data.
 *
 * @param available whether its server responds
 * @param resources the entries of its APIResourceList, retained while the server is unavailable
 * @param openApi the URL of its OpenAPI v3 document, or empty
 */
public record Extension(ExtensionApi api, boolean available, List<JsonNode> resources, String openApi) {
    private static final Endpoint.Service NO_SERVER = new Endpoint.Service("", "", 0, "", "");
    private static final int GROUP_PRIORITY = 100;

    public Extension {
        resources = List.copyOf(resources);
    }

    /** Returns an API that this server simulates. */
    static Extension simulated(String group, String version, int versionPriority, Collection<JsonNode> resources) {
        return new Extension(new ExtensionApi(group, version, NO_SERVER, true, GROUP_PRIORITY, versionPriority), true,
                List.copyOf(resources), "");
    }

    /** Whether this server simulates the API instead of proxying it. */
    public boolean isSimulated() {
        return api.server().equals(NO_SERVER);
    }
}
