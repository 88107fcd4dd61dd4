package io.myriad.hollow.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.quota.PodResources;
import io.myriad.api.value.Quantity;

/** Reads a {@link PodSpec} from a Pod, omitting fields that differ between the pods of one controller. */
final class PodSpecReader {
    /** Name prefix of the service account token volume. A random suffix follows. */
    static final String TOKEN_VOLUME = "kube-api-access-";

    private PodSpecReader() {}

    /** @param annotations the pod's annotations, including those added by a behavior rule */
    static PodSpec read(JsonNode pod, JsonNode annotations) {
        JsonNode spec = pod.path("spec");
        return new PodSpec(containers(spec, "containers"), containers(spec, "initContainers"),
                containers(spec, "ephemeralContainers"), RestartPolicy.of(spec.path("restartPolicy").asString("")),
                spec.path("hostNetwork").asBoolean(false), spec.path("activeDeadlineSeconds").asLong(-1),
                resources(spec), behavior(pod, annotations),
                ReferenceReader.read(pod.path("metadata").path("namespace").asString(""), spec),
                hostPorts(spec));
    }

    private static Behavior behavior(JsonNode pod, JsonNode annotations) {
        Behavior asked = BehaviorReader.read(annotations, pod.path("spec"));
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : pod.path("spec").path(list)) {
                if (!ImageName.problem(container.path("image").asString("")).isEmpty()) {
                    return asked.withInvalidImage(container.path("name").asString(""));
                }
            }
        }
        return asked;
    }

    private static List<Container> containers(JsonNode spec, String list) {
        JsonNode nodes = spec.path(list);
        if (nodes.isEmpty()) {
            return List.of();
        }
        List<Container> containers = new ArrayList<>(nodes.size());
        for (JsonNode node : nodes) {
            JsonNode resources = node.path("resources");
            containers.add(new Container(node.path("name").asString(""), node.path("image").asString(""),
                    node.path("restartPolicy").asString("").equals("Always") && list.equals("initContainers"),
                    resources.isObject() ? resources : JsonNodeFactory.instance.objectNode(),
                    volumeMounts(node.path("volumeMounts")), user(spec.path("securityContext"), node)));
        }
        return List.copyOf(containers);
    }

    private static List<HostPort> hostPorts(JsonNode spec) {
        List<HostPort> ports = new ArrayList<>(0);
        for (JsonNode container : spec.path("containers")) {
            for (JsonNode port : container.path("ports")) {
                if (port.path("hostPort").asInt(0) != 0) {
                    ports.add(new HostPort(port.path("protocol").asString("TCP"),
                            port.path("hostIP").asString("0.0.0.0"), port.path("hostPort").asInt()));
                }
            }
        }
        return List.copyOf(ports);
    }

    private static JsonNode volumeMounts(JsonNode mounts) {
        ArrayNode statuses = JsonNodeFactory.instance.arrayNode(mounts.size());
        for (JsonNode mount : mounts) {
            String name = mount.path("name").asString("");
            ObjectNode status = statuses.addObject()
                    .put("name", name.startsWith(TOKEN_VOLUME) ? TOKEN_VOLUME : name)
                    .put("mountPath", mount.path("mountPath").asString(""));
            if (mount.path("readOnly").asBoolean(false)) {
                String recursive = mount.path("recursiveReadOnly").asString("Disabled");
                status.put("readOnly", true).put("recursiveReadOnly",
                        recursive.equals("Disabled") ? "Disabled" : "Enabled");
            }
        }
        return statuses;
    }

    /** Returns the {@code user} field of a container's status, assuming that the image specifies no user. */
    private static JsonNode user(JsonNode pod, JsonNode container) {
        JsonNode own = container.path("securityContext");
        long group = own.path("runAsGroup").asLong(pod.path("runAsGroup").asLong(0));
        ObjectNode user = JsonNodeFactory.instance.objectNode();
        ArrayNode groups = user.putObject("linux")
                .put("uid", own.path("runAsUser").asLong(pod.path("runAsUser").asLong(0))).put("gid", group)
                .putArray("supplementalGroups");
        TreeSet<Long> all = new TreeSet<>(List.of(group));
        pod.path("supplementalGroups").forEach(one -> all.add(one.asLong()));
        if (pod.has("fsGroup")) {
            all.add(pod.path("fsGroup").asLong());
        }
        all.forEach(groups::add);
        return user;
    }

    private static JsonNode resources(JsonNode spec) {
        ObjectNode resources = JsonNodeFactory.instance.objectNode();
        put(resources, "requests", PodResources.requests(spec));
        put(resources, "limits", PodResources.limits(spec));
        return resources;
    }

    private static void put(ObjectNode resources, String list, Map<String, Quantity> quantities) {
        if (!quantities.isEmpty()) {
            ObjectNode values = resources.putObject(list);
            quantities.forEach((name, quantity) -> values.put(name, quantity.canonical()));
        }
    }
}
