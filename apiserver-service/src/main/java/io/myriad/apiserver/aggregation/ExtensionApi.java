package io.myriad.apiserver.aggregation;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.client.Endpoint;

/**
 * A group version that an APIService delegates to an extension API server.
 *
 * @param server the Service of that server
 * @param verified whether the server's certificate is verified
 * @param groupPriority the {@code groupPriorityMinimum}; higher values come first in discovery
 * @param versionPriority the priority of the version within its group
 */
public record ExtensionApi(String group, String version, Endpoint.Service server, boolean verified, int groupPriority,
        int versionPriority) {
    /** Parses an APIService. Returns null for a local one. */
    static @Nullable ExtensionApi of(JsonNode apiService) {
        JsonNode spec = apiService.path("spec");
        JsonNode service = spec.path("service");
        if (!service.isObject()) {
            return null;
        }
        String group = spec.path("group").asString("");
        String version = spec.path("version").asString("");
        return new ExtensionApi(group, version,
                new Endpoint.Service(service.path("namespace").asString(""), service.path("name").asString(""),
                        service.path("port").intValue(443), "/apis/" + group + "/" + version,
                        spec.path("caBundle").asString("")),
                !spec.path("insecureSkipTLSVerify").booleanValue(false), spec.path("groupPriorityMinimum").intValue(0),
                spec.path("versionPriority").intValue(0));
    }

    /** Returns the name of the APIService. */
    public String name() {
        return version + "." + group;
    }
}
