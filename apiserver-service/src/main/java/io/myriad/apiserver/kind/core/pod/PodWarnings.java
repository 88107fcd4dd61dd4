package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.core.volume.VolumeWarnings;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.DeprecatedNodeLabels;

/** Warnings for valid pod specs that use deprecated or questionable fields. */
public final class PodWarnings {
    private static final Map<String, String> ANNOTATIONS = Map.of("scheduler.alpha.kubernetes.io/critical-pod",
            "non-functional in v1.16+; use the \"priorityClassName\" field instead",
            "security.alpha.kubernetes.io/sysctls", "non-functional in v1.11+; use the \"sysctls\" field instead",
            "security.alpha.kubernetes.io/unsafe-sysctls",
            "non-functional in v1.11+; use the \"sysctls\" field instead");
    private static final String[] IN_BYTES = {"memory", "ephemeral-storage"};

    private final List<String> texts = new ArrayList<>();

    private PodWarnings() {}

    /** Returns the warnings for a pod's name and annotations. */
    static List<String> ofMetadata(JsonNode pod) {
        PodWarnings warnings = new PodWarnings();
        String name = pod.path("metadata").path("name").stringValue("");
        if (name.indexOf('.') >= 0) {
            warnings.name("the Pod's hostname", List.of("must not contain dots"));
        } else if (!name.isEmpty()) {
            warnings.name("the Pod's hostname", Names.dns1123Label(name));
        }
        warnings.annotations("", pod);
        return warnings.texts;
    }

    /** Returns the warnings for a pod's spec. */
    static List<String> ofSpec(JsonNode spec) {
        PodWarnings warnings = new PodWarnings();
        warnings.spec("spec", spec);
        return warnings.texts;
    }

    /** Returns the warnings for the name of a workload, from which pod names and host names are derived. */
    public static List<String> ofName(JsonNode object) {
        PodWarnings warnings = new PodWarnings();
        warnings.name("Pod names and hostnames",
                Names.dns1123Label(object.path("metadata").path("name").stringValue("")));
        return warnings.texts;
    }

    private void name(String use, List<String> problems) {
        if (!problems.isEmpty()) {
            add("metadata.name", "this is used in " + use + ", which can result in surprising behavior; a DNS label"
                    + " is recommended: " + problems);
        }
    }

    /** @param at the template's path, such as {@code spec.template} */
    static List<String> ofTemplate(String at, JsonNode template) {
        PodWarnings warnings = new PodWarnings();
        warnings.annotations(at + ".", template);
        warnings.spec(at + ".spec", template.path("spec"));
        return warnings.texts;
    }

    private void add(String at, String text) {
        texts.add(at + ": " + text);
    }

    private void spec(String at, JsonNode spec) {
        Map<String, JsonNode> containers = new LinkedHashMap<>();
        for (String list : new String[]{"initContainers", "containers", "ephemeralContainers"}) {
            each(at + "." + list, spec.path(list), containers::put);
        }
        scheduling(at, spec);
        texts.addAll(VolumeWarnings.of(at + ".volumes", spec.path("volumes")));
        references(at, spec);
        texts.addAll(VolumeWarnings.fractionsOf(at + ".overhead", spec.path("overhead"), IN_BYTES));
        containers.forEach((path, container) -> {
            texts.addAll(VolumeWarnings.fractions(path + ".resources", container.path("resources"), IN_BYTES));
            environment(path + ".env", container.path("env"));
        });
        texts.addAll(PortWarnings.of(containers));
        if (spec.path("terminationGracePeriodSeconds").longValue(0) < 0) {
            add(at + ".terminationGracePeriodSeconds",
                    "must be >= 0; negative values are invalid and will be treated as 1");
        }
    }

    private void annotations(String prefix, JsonNode pod) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        if (annotations.isEmpty()) {
            return;
        }
        String at = prefix + "metadata.annotations";
        JsonNode spec = pod.path("spec");
        boolean template = !prefix.isEmpty();
        List<JsonNode> containers = new ArrayList<>();
        PodSpecDefaults.CONTAINER_LISTS.forEach(list -> spec.path(list).forEach(containers::add));
        annotations.forEachEntry((key, value) -> {
            String text = ANNOTATIONS.get(key);
            if (text != null) {
                add(at + "[" + key + "]", text);
            }
        });
        JsonNode ofPod = spec.path("securityContext");
        seccomp(at, annotations, PodAnnotationValidation.SECCOMP_POD, ofPod);
        for (JsonNode container : containers) {
            String name = container.path("name").stringValue("");
            JsonNode context = container.path("securityContext");
            seccomp(at, annotations, PodAnnotationValidation.SECCOMP_PREFIX + name, context);
            String appArmor = PodAnnotationValidation.APP_ARMOR_PREFIX + name;
            boolean own = context.hasNonNull("appArmorProfile");
            // In a pod, the annotation has already been copied to the container's field, unless it equals the pod's
            // profile.
            boolean needed = template
                    ? !own && !AppArmorProfiles.means(annotations.path(appArmor), ofPod.path("appArmorProfile"))
                    : own;
            if (annotations.has(appArmor) && needed) {
                add(at + "[" + appArmor + "]", "deprecated since v1.30; use the \"appArmorProfile\" field instead");
            }
        }
    }

    private void seccomp(String at, JsonNode annotations, String annotation, JsonNode context) {
        if (annotations.has(annotation) && !context.hasNonNull("seccompProfile")) {
            add(at + "[" + annotation + "]", "non-functional in v1.27+; use the \"seccompProfile\" field instead");
        }
    }

    private void scheduling(String at, JsonNode spec) {
        spec.path("nodeSelector").forEachEntry((key, value) -> nodeLabel(at + ".nodeSelector[" + key + "]", key));
        JsonNode affinity = spec.path("affinity");
        nodeAffinity(at + ".affinity.nodeAffinity", affinity.path("nodeAffinity"));
        for (String kind : new String[]{"podAffinity", "podAntiAffinity"}) {
            String path = at + ".affinity." + kind + ".";
            each(path + SchedulingValidation.REQUIRED, affinity.path(kind).path(SchedulingValidation.REQUIRED),
                    this::selector);
            each(path + SchedulingValidation.PREFERRED, affinity.path(kind).path(SchedulingValidation.PREFERRED),
                    (place, term) -> selector(place + ".podAffinityTerm", term.path("podAffinityTerm")));
        }
        each(at + ".topologySpreadConstraints", spec.path("topologySpreadConstraints"), (path, constraint) -> {
            nodeLabel(path + ".topologyKey", constraint.path("topologyKey").stringValue(""));
            selector(path, constraint);
        });
    }

    private void selector(String at, JsonNode term) {
        if (!term.hasNonNull("labelSelector")) {
            add(at + ".labelSelector", "a null labelSelector results in matching no pod");
        }
    }

    private void references(String at, JsonNode spec) {
        Set<String> secrets = new HashSet<>();
        each(at + ".imagePullSecrets", spec.path("imagePullSecrets"), (path, secret) -> {
            String name = secret.path("name").stringValue("");
            if (!secrets.add(name)) {
                add(path + ".name", "duplicate name \"" + name + "\"");
            }
            if (name.isEmpty()) {
                add(path + ".name", "invalid empty name \"\"");
            }
        });
        Set<String> addresses = new HashSet<>();
        each(at + ".hostAliases", spec.path("hostAliases"), (path, alias) -> {
            String address = alias.path("ip").stringValue("");
            if (!addresses.add(address)) {
                add(path + ".ip", "duplicate ip \"" + address + "\"");
            }
            texts.addAll(AddressWarnings.ofAddress(path + ".ip", address));
        });
        texts.addAll(AddressWarnings.ofAddresses(at + ".dnsConfig.nameservers",
                spec.path("dnsConfig").path("nameservers")));
    }

    private void nodeLabel(String at, String label) {
        String text = DeprecatedNodeLabels.text(label);
        if (text != null) {
            add(at, text);
        }
    }

    private void nodeAffinity(String at, JsonNode affinity) {
        each(at + "." + SchedulingValidation.REQUIRED + ".nodeSelectorTerms",
                affinity.path(SchedulingValidation.REQUIRED).path("nodeSelectorTerms"), this::term);
        each(at + "." + SchedulingValidation.PREFERRED, affinity.path(SchedulingValidation.PREFERRED),
                (path, preferred) -> term(path + ".preference", preferred.path("preference")));
    }

    private void term(String at, JsonNode term) {
        texts.addAll(DeprecatedNodeLabels.ofExpressions(at, term));
    }

    private void environment(String at, JsonNode variables) {
        Set<String> names = new HashSet<>();
        each(at, variables, (path, variable) -> {
            String name = variable.path("name").stringValue("");
            String value = variable.path("value").stringValue("");
            String reference = "$(" + name + ")";
            boolean extended = !variable.hasNonNull("valueFrom") && value.contains(reference)
                    && !value.equals(reference);
            if (!names.add(name) && !extended) {
                add(path, "hides previous definition of \"" + name + "\", which may be dropped when using apply");
            }
        });
    }

    private interface Item {
        void look(String at, JsonNode item);
    }

    private static void each(String at, JsonNode list, Item look) {
        for (int i = 0; i < list.size(); i++) {
            look.look(at + "[" + i + "]", list.path(i));
        }
    }
}
