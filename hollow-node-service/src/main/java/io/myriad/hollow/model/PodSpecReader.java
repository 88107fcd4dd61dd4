package io.myriad.hollow.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.quota.PodResources;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.hollow.preflight.ContainerChecks;
import io.myriad.hollow.preflight.Image;
import io.myriad.hollow.preflight.PodChecks;
import io.myriad.hollow.time.Millis;
import io.myriad.model.simulation.Assumption;

/** Reads a {@link PodSpec} from a Pod, omitting fields that differ between the pods of one controller. */
final class PodSpecReader {

    private static final long DEFAULT_GRACE_SECONDS = 30;

    private final String namespace;
    private final JsonNode spec;
    /** Null if the pod is assumed to be healthy. */
    private final @Nullable ContainerChecks checks;
    /** The image of each image volume, by the volume's name. */
    private final Map<String, String> volumeImages = new HashMap<>(0);

    private PodSpecReader(String namespace, JsonNode spec, boolean checked) {
        this.namespace = namespace;
        this.spec = spec;
        this.checks = checked ? new ContainerChecks(spec) : null;
        spec.path("volumes").valueStream().filter(volume -> volume.has("image")).forEach(volume -> volumeImages
                .put(volume.path("name").asString(""), volume.path("image").path("reference").asString("")));
    }

    /** @param annotations the pod's annotations, including those added by a behavior rule */
    static PodSpec read(JsonNode pod, JsonNode annotations) {
        Behavior behavior = BehaviorReader.read(annotations, pod.path("spec"));
        JsonNode spec = behavior.isInterpreted()
                ? pod.path("spec")
                : HealthySpec.of(pod.path("spec"), behavior.assumption() == Assumption.PROGRAMS_HEALTHY);
        String namespace = pod.path("metadata").path("namespace").asString("");
        PodSpecReader reader = new PodSpecReader(namespace, spec, behavior.isInterpreted());
        List<Container> containers = new ArrayList<>();
        for (JsonNode container : spec.path("initContainers")) {
            containers.add(reader.container(container,
                    isSidecar(container) ? Container.Kind.SIDECAR : Container.Kind.INIT));
        }
        for (Container.Kind kind : List.of(Container.Kind.REGULAR, Container.Kind.EPHEMERAL)) {
            spec.path(kind.list).forEach(container -> containers.add(reader.container(container, kind)));
        }
        JsonNode resources = resources(spec);
        return new PodSpec(List.copyOf(containers), spec.path("initContainers").size(),
                spec.path("hostNetwork").asBoolean(false), spec.path("os").path("name").asString("").equals("windows"),
                spec.path("activeDeadlineSeconds").asLong(-1),
                Millis.ofSeconds(spec.path("terminationGracePeriodSeconds").asLong(DEFAULT_GRACE_SECONDS)),
                spec.path("priority").asInt(0), resources, PodSpec.Request.allOf(resources.path("requests")),
                PodSpec.Request.amount("memory", spec.path("resources").path("limits")),
                behavior, ReferenceReader.ofVolumes(namespace, spec, behavior.isInterpreted()), hostPorts(spec),
                behavior.isInterpreted() ? PodChecks.of(namespace, spec) : PodChecks.PASSED);
    }

    private static boolean isSidecar(JsonNode initContainer) {
        return initContainer.path("restartPolicy").asString("").equals("Always");
    }

    private Container container(JsonNode container, Container.Kind kind) {
        JsonNode resources = container.path("resources");
        List<String> restartOnResize = container.path("resizePolicy").valueStream()
                .filter(policy -> policy.path("restartPolicy").asString("").equals("RestartContainer"))
                .map(policy -> policy.path("resourceName").asString("")).toList();
        return new Container(container.path("name").asString(""), kind, container.path("image").asString(""),
                RestartRules.of(spec, container, kind),
                resources.isObject() ? resources : JsonNodes.FACTORY.objectNode(), restartOnResize,
                Probe.allOf(container), Hook.allOf(container), launch(container),
                volumeMounts(container.path("volumeMounts")), user(spec.path("securityContext"), container));
    }

    private Container.Launch launch(JsonNode container) {
        String imageProblem = Stream.concat(container.path("volumeMounts").valueStream()
                .map(mount -> volumeImages.getOrDefault(mount.path("name").asString(""), "")),
                Stream.of(container.path("image").asString("")))
                .map(ImageName::problem).filter(problem -> !problem.isEmpty()).findFirst().orElse("");
        boolean idles = !container.has("command") && Image.shortName(container).equals("pause");
        return new Container.Launch(imageProblem,
                container.path("imagePullPolicy").asString("").equals("Never"), rootProblem(container),
                checks == null || checks.passesBySpec(container),
                ReferenceReader.ofEnvironment(namespace, container), idles, container.path("stdin").asBoolean(false));
    }

    private String rootProblem(JsonNode container) {
        JsonNode shared = spec.path("securityContext");
        JsonNode own = container.path("securityContext");
        long user = own.path("runAsUser").asLong(shared.path("runAsUser").asLong(-1));
        if (user > 0 || !own.path("runAsNonRoot").asBoolean(shared.path("runAsNonRoot").asBoolean(false))) {
            return "";
        }
        if (user == 0) {
            return "container's runAsUser breaks non-root policy";
        }
        return checks != null && Image.isOfficialBusybox(container)
                ? "container has runAsNonRoot and image will run as root"
                : "";
    }

    private static List<HostPort> hostPorts(JsonNode spec) {
        List<HostPort> ports = new ArrayList<>(0);
        for (JsonNode container : Stream.concat(spec.path("containers").valueStream(),
                spec.path("initContainers").valueStream().filter(PodSpecReader::isSidecar)).toList()) {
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
        ArrayNode statuses = JsonNodes.FACTORY.arrayNode(mounts.size());
        for (JsonNode mount : mounts) {
            String name = mount.path("name").asString("");
            ObjectNode status = statuses.addObject()
                    .put("name", name.startsWith(Names.TOKEN_VOLUME_PREFIX) ? Names.TOKEN_VOLUME_PREFIX : name)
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
        ObjectNode user = JsonNodes.FACTORY.objectNode();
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
        ObjectNode resources = JsonNodes.FACTORY.objectNode();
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
