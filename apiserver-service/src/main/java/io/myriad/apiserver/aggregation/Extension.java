package io.myriad.apiserver.aggregation;

import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * An aggregated API with its last known discovery data.
 *
 * @param available whether its server responds
 * @param resources the entries of its APIResourceList, retained while the server is unavailable
 * @param openApi the URL of its OpenAPI v3 document, or empty
 */
public record Extension(ExtensionApi api, boolean available, List<JsonNode> resources, String openApi) {
    public Extension {
        resources = List.copyOf(resources);
    }
}
