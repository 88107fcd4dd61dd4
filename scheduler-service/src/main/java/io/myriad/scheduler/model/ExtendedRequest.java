package io.myriad.scheduler.model;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * A container's request for an extended resource, such as {@code example.com/gpu: 1}.
 *
 * @param index the container's index among all containers, init containers first
 * @param place the resource's index among the container's requests, sorted by name
 * @param initContainer whether the container is a regular init container, which exits before the pod runs
 */
public record ExtendedRequest(String container, int index, String resource, int place, long count,
        boolean initContainer) {
    /** The prefix of a DeviceClass's implicit extended resource name. The class name follows. */
    public static final String CLASS_PREFIX = "deviceclass.resource.kubernetes.io/";

    static List<ExtendedRequest> all(JsonNode spec) {
        List<ExtendedRequest> all = new ArrayList<>(0);
        int index = 0;
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                boolean brief = list.equals("initContainers")
                        && !container.path("restartPolicy").asString("").equals("Always");
                TreeMap<String, JsonNode> requests = new TreeMap<>();
                container.path("resources").path("requests").forEachEntry(requests::put);
                int place = 0;
                for (var request : requests.entrySet()) {
                    long count = isExtended(request.getKey())
                            ? Quantity.parse(request.getValue().asString("0")).value()
                            : 0;
                    if (count > 0) {
                        all.add(new ExtendedRequest(container.path("name").asString(""), index, request.getKey(), place,
                                count, brief));
                    }
                    place++;
                }
                index++;
            }
        }
        return all;
    }

    private static boolean isExtended(String resource) {
        return resource.startsWith(CLASS_PREFIX)
                || resource.indexOf('/') > 0 && !resource.contains("kubernetes.io/")
                        && !resource.startsWith("requests.");
    }
}
