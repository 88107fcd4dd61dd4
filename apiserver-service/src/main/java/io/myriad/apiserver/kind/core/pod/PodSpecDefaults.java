package io.myriad.apiserver.kind.core.pod;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.kind.core.volume.VolumeSourceDefaults;
import io.myriad.apiserver.kind.strategy.Defaults;

/** Defaults of pod specs, in pods and in templates. */
public final class PodSpecDefaults {
    /** The fields of a pod spec that hold containers. */
    public static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers", "ephemeralContainers");
    private static final int FILE_MODE = 0644;

    private PodSpecDefaults() {}

    /** Defaults the pod spec of a pod template. */
    public static void ofTemplate(JsonNode template) {
        if (template instanceof ObjectNode object) {
            apply(Defaults.object(object, "spec"));
        }
    }

    static void apply(ObjectNode spec) {
        alias(spec);
        Defaults.text(spec, "dnsPolicy", "ClusterFirst");
        Defaults.text(spec, "restartPolicy", "Always");
        Defaults.object(spec, "securityContext");
        Defaults.number(spec, "terminationGracePeriodSeconds", 30);
        Defaults.text(spec, "schedulerName", "default-scheduler");
        Defaults.amounts(spec, "overhead");
        Defaults.amounts(spec.path("resources"), "limits", "requests");
        for (String list : CONTAINER_LISTS) {
            for (JsonNode container : spec.path(list)) {
                if (container instanceof ObjectNode object) {
                    container(object);
                }
            }
        }
        for (JsonNode volume : spec.path("volumes")) {
            if (volume instanceof ObjectNode object) {
                volume(object);
            }
        }
    }

    /** Synchronizes {@code serviceAccountName} with its deprecated alias {@code serviceAccount}; the former wins. */
    private static void alias(ObjectNode spec) {
        String name = spec.path("serviceAccountName").stringValue("");
        String account = name.isEmpty() ? spec.path("serviceAccount").stringValue("") : name;
        if (!account.isEmpty()) {
            spec.put("serviceAccountName", account);
            spec.put("serviceAccount", account);
        }
    }

    /** Defaults that only pods have, not templates. */
    static void ofPod(ObjectNode spec) {
        if (spec.path("terminationGracePeriodSeconds").longValue(0) < 0) {
            spec.put("terminationGracePeriodSeconds", 1);
        }
        for (String list : new String[]{"initContainers", "containers"}) {
            for (JsonNode container : spec.path(list)) {
                if (container.path("resources") instanceof ObjectNode resources) {
                    requestsFromLimits(resources);
                }
            }
        }
        Defaults.flag(spec, "enableServiceLinks", true);
        if (spec.path("hostNetwork").booleanValue(false)) {
            hostPorts(spec);
        }
    }

    private static void requestsFromLimits(ObjectNode resources) {
        if (resources.path("limits").isEmpty()) {
            return;
        }
        ObjectNode requests = Defaults.object(resources, "requests");
        resources.path("limits").forEachEntry((name, limit) -> {
            if (!requests.has(name)) {
                requests.set(name, limit);
            }
        });
    }

    private static void hostPorts(JsonNode spec) {
        for (String list : new String[]{"initContainers", "containers"}) {
            for (JsonNode container : spec.path(list)) {
                for (JsonNode port : container.path("ports")) {
                    if (port instanceof ObjectNode object && object.path("hostPort").intValue(0) == 0) {
                        object.put("hostPort", object.path("containerPort").intValue(0));
                    }
                }
            }
        }
    }

    private static void container(ObjectNode container) {
        Defaults.text(container, "imagePullPolicy", ImageReference.pullPolicy(container.path("image").stringValue("")));
        Defaults.text(container, "terminationMessagePath", "/dev/termination-log");
        Defaults.text(container, "terminationMessagePolicy", "File");
        Defaults.amounts(container.path("resources"), "limits", "requests");
        for (JsonNode port : container.path("ports")) {
            if (port instanceof ObjectNode object) {
                Defaults.text(object, "protocol", "TCP");
            }
        }
        for (JsonNode variable : container.path("env")) {
            if (variable.path("valueFrom").path("fieldRef") instanceof ObjectNode reference) {
                Defaults.text(reference, "apiVersion", "v1");
            }
        }
        for (String probe : new String[]{"livenessProbe", "readinessProbe", "startupProbe"}) {
            if (container.path(probe) instanceof ObjectNode object) {
                probe(object);
            }
        }
        for (String hook : new String[]{"postStart", "preStop"}) {
            handler(container.path("lifecycle").path(hook));
        }
    }

    private static void probe(ObjectNode probe) {
        Defaults.positive(probe, "timeoutSeconds", 1);
        Defaults.positive(probe, "periodSeconds", 10);
        Defaults.positive(probe, "successThreshold", 1);
        Defaults.positive(probe, "failureThreshold", 3);
        handler(probe);
        if (probe.path("grpc") instanceof ObjectNode grpc) {
            Defaults.optionalText(grpc, "service", "");
        }
    }

    private static void handler(JsonNode handler) {
        if (handler.path("httpGet") instanceof ObjectNode get) {
            Defaults.text(get, "path", "/");
            Defaults.text(get, "scheme", "HTTP");
        }
    }

    private static void volume(ObjectNode volume) {
        boolean hasSource = volume.propertyStream().anyMatch(entry -> !entry.getKey().equals("name")
                && !entry.getValue().isNull());
        if (!hasSource) {
            volume.putObject("emptyDir");
        }
        for (String source : new String[]{"secret", "configMap", "downwardAPI", "projected"}) {
            if (volume.path(source) instanceof ObjectNode object) {
                Defaults.number(object, "defaultMode", FILE_MODE);
                downwardItems(object.path("items"));
            }
        }
        for (JsonNode source : volume.path("projected").path("sources")) {
            if (source.path("serviceAccountToken") instanceof ObjectNode token) {
                Defaults.number(token, "expirationSeconds", 3600);
            }
            downwardItems(source.path("downwardAPI").path("items"));
        }
        if (volume.path("image") instanceof ObjectNode image) {
            Defaults.text(image, "pullPolicy", ImageReference.pullPolicy(image.path("reference").stringValue("")));
        }
        if (volume.path("hostPath") instanceof ObjectNode path) {
            Defaults.optionalText(path, "type", "");
        }
        if (volume.path("ephemeral").path("volumeClaimTemplate") instanceof ObjectNode template) {
            ObjectNode claim = Defaults.object(template, "spec");
            Defaults.optionalText(claim, "volumeMode", "Filesystem");
            Defaults.amounts(claim.path("resources"), "limits", "requests");
        }
        VolumeSourceDefaults.apply(volume);
    }

    private static void downwardItems(JsonNode items) {
        for (JsonNode item : items) {
            if (item.path("fieldRef") instanceof ObjectNode reference) {
                Defaults.text(reference, "apiVersion", "v1");
            }
        }
    }
}
