package io.myriad.scheduler.model;

import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.projection.FieldMask;
import io.myriad.api.codec.projection.SharedParts;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Toleration;

/**
 * Converts API objects to {@link Pod}s. Equal templates are interned for as long as a pod uses them, as are repeated
 * names, so 100,000 pods of 100 controllers need only 100 templates. Not thread-safe.
 */
public final class PodReader {
    /** Maximum number of interned namespace, node and scheduler names. */
    private static final int NAMES_MAX = 65_536;
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");

    private final SharedParts<PodTemplate> known = new SharedParts<>(POD, templateFields(),
            pod -> shared(template(pod)));
    private final Map<PodTemplate, WeakReference<PodTemplate>> templates = new WeakHashMap<>();
    private final Cache<String, String> names = Caches.withMaximumSize(NAMES_MAX);

    /** Returns the mask of the fields that {@link #template} reads. */
    private static FieldMask templateFields() {
        List<String> paths = new ArrayList<>(List.of("metadata.namespace", "metadata.labels",
                "metadata.ownerReferences.apiVersion", "metadata.ownerReferences.kind",
                "metadata.ownerReferences.name", "metadata.ownerReferences.controller", "spec.tolerations",
                "spec.nodeSelector", "spec.affinity", "spec.topologySpreadConstraints", "spec.resources",
                "spec.overhead", "spec.resourceClaims", "spec.hostNetwork", "spec.hostUsers",
                "status.resourceClaimStatuses", "status.conditions.type", "status.conditions.reason"));
        for (String source : List.of("persistentVolumeClaim", "ephemeral", "image", "gcePersistentDisk",
                "awsElasticBlockStore", "iscsi", "rbd")) {
            paths.add("spec.volumes." + source);
        }
        for (String list : List.of("container", "initContainer")) {
            for (String field : List.of("name", "image", "resources", "ports", "restartPolicy", "restartPolicyRules")) {
                paths.add("spec." + list + "s." + field);
            }
            for (String field : List.of("name", "resources", "allocatedResources")) {
                paths.add("status." + list + "Statuses." + field);
            }
        }
        return new FieldMask(POD, paths, Map.of());
    }

    /** Converts a pod. Returns null if it is in a terminal phase and so uses no resources. */
    public @Nullable Pod read(ObjectBytes object) {
        ObjectView pod = object.view(POD);
        ObjectView metadata = pod.at("metadata");
        ObjectView spec = pod.at("spec");
        ObjectView status = pod.at("status");
        String phase = status.at("phase").text();
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            return null;
        }
        String node = shared(spec.at("nodeName").text());
        boolean displaced = false;
        Pod.Condition scheduled = null;
        for (ObjectView condition : status.at("conditions")) {
            String type = condition.at("type").text();
            if (type.equals("DisruptionTarget")) {
                displaced = condition.at("reason").text().equals("PreemptionByScheduler");
            } else if (type.equals("PodScheduled") && node.isEmpty()) {
                scheduled = new Pod.Condition(condition.at("status").text().equals("True"),
                        condition.at("reason").text(), condition.at("message").text());
            }
        }
        Pod.Pending pending = !node.isEmpty()
                ? null
                : new Pod.Pending(shared(spec.at("schedulerName").text()), !spec.at("schedulingGates").isEmpty(),
                        shared(status.at("nominatedNodeName").text()),
                        !spec.at("preemptionPolicy").text().equals("Never"), scheduled,
                        metadata.at("generation").integer(), metadata.at("resourceVersion").text());
        Instant started = status.at("startTime").time();
        return new Pod(metadata.at("uid").text(), metadata.at("name").text(), template(object, pod),
                (int) spec.at("priority").integer(), node, metadata.at("deletionTimestamp").isPresent(), displaced,
                started == null ? 0 : started.toEpochMilli(), pending);
    }

    private PodTemplate template(ObjectBytes object, ObjectView pod) {
        PodTemplate template = known.of(object);
        for (ClaimUse claim : template.claims()) {
            if (claim.ephemeral()) {
                return shared(template(pod.tree())); // an ephemeral volume's claim name depends on the pod's name
            }
        }
        return template;
    }

    private PodTemplate template(JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        JsonNode spec = pod.path("spec");
        String namespace = shared(metadata.path("namespace").asString(""));
        Map<String, String> labels = strings(metadata.path("labels"));
        return new PodTemplate(namespace, labels, RequestsReader.read(pod), ports(spec),
                Toleration.allOf(ObjectView.of(spec.path("tolerations"))),
                NodeRequirement.of(spec), AffinityReader.preferredNodes(spec.path("affinity").path("nodeAffinity")),
                AffinityReader.spread(spec.path("topologySpreadConstraints"), labels),
                AffinityReader.pods(spec, namespace), images(spec), workload(metadata), claims(pod),
                DiskUse.of(spec), devices(pod), ExtendedRequest.all(spec), features(spec));
    }

    private PodTemplate shared(PodTemplate template) {
        WeakReference<PodTemplate> known = templates.get(template);
        PodTemplate shared = known == null ? null : known.get();
        if (shared == null) {
            templates.put(template, new WeakReference<>(template));
            return template;
        }
        return shared;
    }

    private String shared(String name) {
        return names.get(name, first -> first);
    }

    /** Reads a string map, such as labels, preserving its order. */
    public static Map<String, String> strings(JsonNode object) {
        if (object.isEmpty()) {
            return Map.of();
        }
        Map<String, String> strings = LinkedHashMap.newLinkedHashMap(object.size());
        object.forEachEntry((key, value) -> strings.put(key, value.asString("")));
        return strings;
    }

    private static List<HostPort> ports(JsonNode spec) {
        List<HostPort> ports = new ArrayList<>(0);
        for (String list : List.of("containers", "initContainers")) {
            for (JsonNode container : spec.path(list)) {
                if (list.equals("initContainers") && !container.path("restartPolicy").asString("").equals("Always")) {
                    continue; // a regular init container releases its ports before the pod runs
                }
                for (JsonNode port : container.path("ports")) {
                    int number = port.path("hostPort").asInt(0);
                    if (number > 0) {
                        String address = port.path("hostIP").asString("");
                        ports.add(new HostPort(port.path("protocol").asString("TCP"),
                                address.isEmpty() ? HostPort.ANY_ADDRESS : address, number));
                    }
                }
            }
        }
        return ports;
    }

    private static List<String> images(JsonNode spec) {
        List<String> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            spec.path(list).forEach(container -> images.add(normalised(container.path("image").asString(""))));
        }
        for (JsonNode volume : spec.path("volumes")) {
            if (volume.has("image")) {
                images.add(normalised(volume.path("image").path("reference").asString("")));
            }
        }
        return images;
    }

    /**
     * Appends the tag {@code latest} if an image name has none. A colon before the last slash belongs to the registry's
     * port.
     */
    private static String normalised(String image) {
        return image.lastIndexOf(':') <= image.lastIndexOf('/') ? image + ":latest" : image;
    }

    private @Nullable Workload workload(JsonNode metadata) {
        for (JsonNode owner : metadata.path("ownerReferences")) {
            if (owner.path("controller").asBoolean(false)) {
                Workload.Kind kind = switch (owner.path("apiVersion").asString("") + "/"
                        + owner.path("kind").asString("")) {
                    case "apps/v1/ReplicaSet" -> Workload.Kind.REPLICA_SET;
                    case "apps/v1/StatefulSet" -> Workload.Kind.STATEFUL_SET;
                    case "v1/ReplicationController" -> Workload.Kind.REPLICATION_CONTROLLER;
                    default -> null;
                };
                return kind == null ? null : new Workload(kind, shared(owner.path("name").asString("")));
            }
        }
        return null;
    }

    /** Returns the node declared features that a pod requires. */
    private static Set<String> features(JsonNode spec) {
        Set<String> features = new HashSet<>(0);
        for (String list : List.of("initContainers", "containers")) {
            for (JsonNode container : spec.path(list)) {
                for (JsonNode rule : container.path("restartPolicyRules")) {
                    if (rule.path("action").asString("").equals("RestartAllContainers")) {
                        features.add("RestartAllContainersOnContainerExits");
                    }
                }
            }
        }
        if (spec.path("hostNetwork").asBoolean(false) && !spec.path("hostUsers").asBoolean(true)) {
            features.add("UserNamespacesHostNetworkSupport");
        }
        return features;
    }

    private static List<ClaimUse> claims(JsonNode pod) {
        List<ClaimUse> claims = new ArrayList<>(0);
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            if (volume.has("persistentVolumeClaim")) {
                claims.add(new ClaimUse(volume.path("persistentVolumeClaim").path("claimName").asString(""), false));
            } else if (volume.has("ephemeral")) {
                claims.add(new ClaimUse(
                        pod.path("metadata").path("name").asString("") + "-" + volume.path("name").asString(""), true));
            }
        }
        return claims;
    }

    private static List<DeviceUse> devices(JsonNode pod) {
        List<DeviceUse> devices = new ArrayList<>(0);
        for (JsonNode use : pod.path("spec").path("resourceClaims")) {
            String name = use.path("name").asString("");
            boolean generated = !use.has("resourceClaimName");
            String claim = generated ? null : use.path("resourceClaimName").asString("");
            for (JsonNode made : generated ? pod.path("status").path("resourceClaimStatuses") : List.<JsonNode>of()) {
                if (made.path("name").asString("").equals(name)) {
                    claim = made.path("resourceClaimName").asString("");
                }
            }
            devices.add(new DeviceUse(name, claim, generated));
        }
        return devices;
    }
}
