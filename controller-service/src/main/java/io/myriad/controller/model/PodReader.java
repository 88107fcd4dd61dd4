package io.myriad.controller.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.projection.FieldMask;
import io.myriad.api.codec.projection.SharedParts;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.Extractor;
import io.myriad.model.taint.Toleration;

/** Converts API objects to {@link Pod}s. Thread-safe. */
public final class PodReader implements Extractor<Pod> {
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    /** The fields from which {@link Template} is read. */
    private static final FieldMask TEMPLATE = new FieldMask(POD,
            Stream.concat(QuotaSpecs.FIELDS.stream(), Stream.of("spec.tolerations", "spec.containers.ports",
                    "spec.containers.name", "spec.initContainers.name", "spec.containers.restartPolicy",
                    "spec.initContainers.ports", "spec.initContainers.restartPolicy"))
                    .toList(),
            Map.of());

    /** The fields that the pods of one controller share. */
    private record Template(List<Pod.Port> ports, List<Toleration> tolerations, List<String> containerNames,
            JsonNode quotaSpec) {}

    private final MetaReader metadata;
    private final Interner<Pod.Network> networks = new Interner<>();
    private final Interner<Template> distinctTemplates = new Interner<>();
    private final SharedParts<Template> templates = new SharedParts<>(POD, TEMPLATE, this::template);
    private final Interner<String> names = new Interner<>();
    private final JobPodReader jobs = new JobPodReader();

    PodReader(MetaReader metadata) {
        this.metadata = metadata;
    }

    @Override
    public Pod extract(ApiObject object) {
        ObjectView pod = object.bytes().view(POD);
        ObjectView meta = pod.at("metadata");
        ObjectView spec = pod.at("spec");
        ObjectView status = pod.at("status");
        Instant readySince = null;
        String readyStatus = null;
        Instant readyChanged = null;
        boolean disrupted = false;
        for (ObjectView condition : status.at("conditions")) {
            boolean isTrue = condition.at("status").text().equals("True");
            String type = condition.at("type").text();
            if (type.equals("Ready")) {
                readyStatus = isTrue ? "True" : names.intern(condition.at("status").text());
                readyChanged = Objects.requireNonNullElse(time(condition.at("lastTransitionTime")), Instant.EPOCH);
                readySince = isTrue ? readyChanged : readySince;
            } else if (type.equals("DisruptionTarget") && isTrue) {
                disrupted = true;
            }
        }
        Template template = templates.of(object.bytes());
        String nodeName = names.intern(spec.at("nodeName").text());
        return new Pod(metadata.read(object), nodeName, nodeName.isEmpty() ? names.intern(soleNode(spec)) : nodeName,
                names.intern(status.at("phase").text()), readySince, restarts(status),
                sidecarRestarts(spec, status),
                integer(meta.at("annotations").at(DELETION_COST).text()), addresses(status),
                networks.intern(network(spec, template.ports)), template.tolerations,
                Timestamps.boundedSeconds(meta.at("deletionGracePeriodSeconds").integer()), disrupted,
                status.at("reason").text().equals("Evicted"), jobs.read(pod), claims(object.name(), spec),
                ClaimingPod.of(pod),
                new Pod.Startup(seconds(time(status.at("startTime"))), readyStatus, seconds(readyChanged)),
                template.containerNames, template.quotaSpec);
    }

    private static long seconds(@Nullable Instant time) {
        return time == null ? 0 : time.getEpochSecond();
    }

    private Template template(JsonNode pod) {
        ObjectView spec = ObjectView.of(pod).at("spec");
        List<String> containerNames = Stream.of("containers", "initContainers")
                .flatMap(list -> pod.path("spec").path(list).valueStream())
                .map(container -> container.path("name").asString("")).toList();
        return distinctTemplates
                .intern(new Template(ports(spec), tolerations(spec), containerNames, QuotaSpecs.of(pod.path("spec"))));
    }

    private static List<ClaimUse> claims(String pod, ObjectView spec) {
        List<ClaimUse> claims = List.of();
        for (ObjectView volume : spec.at("volumes")) {
            boolean ephemeral = volume.at("ephemeral").isPresent();
            if (ephemeral || volume.at("persistentVolumeClaim").isPresent()) {
                claims = claims.isEmpty() ? new ArrayList<>(1) : claims;
                claims.add(new ClaimUse(ephemeral
                        ? pod + "-" + volume.at("name").text()
                        : volume.at("persistentVolumeClaim").at("claimName").text(), ephemeral));
            }
        }
        return List.copyOf(claims);
    }

    /** Returns the single node that a pod's affinity requires, as for DaemonSet pods; otherwise empty. */
    private static String soleNode(ObjectView spec) {
        for (ObjectView term : spec.at("affinity").at("nodeAffinity")
                .at("requiredDuringSchedulingIgnoredDuringExecution").at("nodeSelectorTerms")) {
            for (ObjectView field : term.at("matchFields")) {
                if (field.at("key").text().equals("metadata.name")
                        && field.at("operator").text().equals("In") && field.at("values").size() == 1) {
                    return field.at("values").first().text();
                }
            }
        }
        return "";
    }

    private static int restarts(ObjectView status) {
        int max = 0;
        for (ObjectView container : status.at("containerStatuses")) {
            max = Math.max(max, (int) container.at("restartCount").integer());
        }
        return max;
    }

    private static int sidecarRestarts(ObjectView spec, ObjectView status) {
        int max = 0;
        for (ObjectView container : status.at("initContainerStatuses")) {
            int restarts = (int) container.at("restartCount").integer();
            if (restarts > max && isSidecar(spec, container.at("name").text())) {
                max = restarts;
            }
        }
        return max;
    }

    private static boolean isSidecar(ObjectView spec, String name) {
        for (ObjectView container : spec.at("initContainers")) {
            if (container.at("name").text().equals(name)) {
                return container.at("restartPolicy").text().equals("Always");
            }
        }
        return false;
    }

    private static List<String> addresses(ObjectView status) {
        List<String> addresses = new ArrayList<>(1);
        for (ObjectView address : status.at("podIPs")) {
            addresses.add(address.at("ip").text());
        }
        String only = status.at("podIP").text();
        if (addresses.isEmpty() && !only.isEmpty()) {
            addresses.add(only);
        }
        return List.copyOf(addresses);
    }

    private static Pod.Network network(ObjectView spec, List<Pod.Port> ports) {
        return new Pod.Network(spec.at("hostname").text(), spec.at("subdomain").text(),
                spec.at("hostNetwork").flag(false), ports);
    }

    /** Returns the named ports of regular containers and sidecars. */
    private static List<Pod.Port> ports(ObjectView spec) {
        List<Pod.Port> ports = new ArrayList<>();
        for (String kind : List.of("containers", "initContainers")) {
            for (ObjectView container : spec.at(kind)) {
                boolean sidecar = container.at("restartPolicy").text().equals("Always");
                if (kind.equals("initContainers") && !sidecar) {
                    continue;
                }
                for (ObjectView port : container.at("ports")) {
                    String name = port.at("name").text();
                    ObjectView protocol = port.at("protocol");
                    if (!name.isEmpty()) {
                        ports.add(new Pod.Port(name, (int) port.at("containerPort").integer(),
                                protocol.isPresent() ? protocol.text() : "TCP"));
                    }
                }
            }
        }
        return List.copyOf(ports);
    }

    /** Reads the tolerations from a pod's spec. */
    public static List<Toleration> tolerations(ObjectView spec) {
        return Toleration.allOf(spec.at("tolerations"));
    }

    private static int integer(String text) {
        try {
            return text.isEmpty() ? 0 : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    static @Nullable Instant time(ObjectView value) {
        try {
            return value.time();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
