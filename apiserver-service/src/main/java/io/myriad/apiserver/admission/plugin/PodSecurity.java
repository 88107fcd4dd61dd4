package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.IndexedInformer;
import io.myriad.apiserver.admission.plugin.PodSecurityPolicy.Standard;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Enforces the pod security level of the namespace's labels. Workload templates only cause warnings. Decisions are
 * recorded in audit annotations.
 */
final class PodSecurity implements AdmissionPlugin {
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionKind NAMESPACE = new GroupVersionKind("", "v1", "Namespace");
    /** The maximum number of existing pods that are checked when a namespace's enforce level is tightened. */
    private static final int MAX_PODS = 3000;
    private static final Set<String> WORKLOADS = Set.of("deployments.apps", "replicasets.apps", "statefulsets.apps",
            "daemonsets.apps", "jobs.batch", "cronjobs.batch", "replicationcontrollers", "podtemplates");
    /** The pod subresources that can change containers; the empty string is the pod itself. */
    private static final Set<String> POD_WRITES = Set.of("", "ephemeralcontainers", "resize");

    private final IndexedInformer<PodSecurityPolicy> namespaces;
    private final ObjectLookup lookup;
    private final KubernetesVersion latest;
    private final PodSecuritySettings settings;

    /**
     * @param namespaces the policy from each namespace's labels, indexed by namespace name
     * @param lookup reads namespaces that the informer has not seen yet
     * @param settings the default policy and the exemptions
     */
    PodSecurity(IndexedInformer<PodSecurityPolicy> namespaces, ObjectLookup lookup, PodSecuritySettings settings,
            KubernetesVersion latest) {
        this.latest = latest;
        this.namespaces = namespaces;
        this.lookup = lookup;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "PodSecurity";
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null) {
            return;
        }
        String resource = attributes.resource().groupResource();
        String subresource = attributes.subresource();
        if (resource.equals("pods")) {
            if (POD_WRITES.contains(subresource)) {
                pod(attributes, object);
            }
        } else if (subresource.isEmpty() && WORKLOADS.contains(resource)) {
            template(attributes, resource, object);
        } else if (subresource.isEmpty() && resource.equals("namespaces")) {
            namespace(attributes, object);
        }
    }

    private static void annotate(Attributes attributes, String key, String value) {
        attributes.warnings().annotate(PodSecurityPolicy.PREFIX + key, value);
    }

    private void pod(Attributes attributes, ObjectNode pod) {
        if (exempt(attributes)) {
            return;
        }
        PodSecurityPolicy policy = policy(attributes.namespace());
        if (policy.isPrivileged()) {
            annotate(attributes, "enforce-policy", Standard.PRIVILEGED.toString());
        } else if (attributes.operation() == Operation.CREATE || isSignificantUpdate(pod, attributes.oldObject())) {
            evaluate(attributes, policy, pod.path("metadata"), pod.path("spec"), true);
        }
    }

    private boolean exempt(Attributes attributes) {
        String reason = settings.exemption(attributes);
        if (reason != null) {
            annotate(attributes, "exempt", reason);
        }
        return reason != null;
    }

    /** Whether a pod write is significant for the checks. Other updates stay allowed after a policy is tightened. */
    private static boolean isSignificantUpdate(ObjectNode pod, @Nullable ObjectNode old) {
        if (old == null) {
            return true;
        }
        for (String list : new String[]{"containers", "initContainers", "ephemeralContainers"}) {
            if (!images(pod, list).equals(images(old, list))) {
                return true;
            }
        }
        return false;
    }

    private static List<String> images(ObjectNode pod, String list) {
        return pod.path("spec").path(list).valueStream()
                .map(container -> container.path("name").asString("") + "=" + container.path("image").asString(""))
                .toList();
    }

    /**
     * @param enforces whether violations reject the request, rather than only causing warnings and audit annotations
     */
    private void evaluate(Attributes attributes, PodSecurityPolicy policy, JsonNode metadata, JsonNode spec,
            boolean enforces) {
        if (settings.exempts(spec)) {
            annotate(attributes, "exempt", "runtimeClass");
            return;
        }
        Map<Standard, List<String>> violations = new HashMap<>();
        List<String> audited = violations.computeIfAbsent(policy.audited(),
                it -> it.violations(latest, metadata, spec));
        if (!audited.isEmpty()) {
            annotate(attributes, "audit-violations", "would violate" + shown(policy.audited(), audited));
        }
        if (enforces) {
            annotate(attributes, "enforce-policy", policy.enforced().toString());
            List<String> refused = violations.computeIfAbsent(policy.enforced(),
                    it -> it.violations(latest, metadata, spec));
            if (!refused.isEmpty()) {
                throw attributes.forbidden(
                        "violates" + shown(policy.enforced(), refused));
            }
        }
        List<String> warned = violations.computeIfAbsent(policy.warned(), it -> it.violations(latest, metadata, spec));
        if (!warned.isEmpty()) {
            attributes.warnings().accept("would violate" + shown(policy.warned(), warned));
        }
    }

    private static String shown(Standard standard, List<String> violations) {
        return " PodSecurity \"" + standard + "\": " + String.join(", ", violations);
    }

    private void template(Attributes attributes, String resource, ObjectNode object) {
        if (exempt(attributes)) {
            return;
        }
        PodSecurityPolicy policy = policy(attributes.namespace());
        JsonNode template = switch (resource) {
            case "podtemplates" -> object.path("template");
            case "cronjobs.batch" -> object.path("spec").path("jobTemplate").path("spec").path("template");
            default -> object.path("spec").path("template");
        };
        if (!policy.isSilent() && !template.isMissingNode()) {
            evaluate(attributes, policy, template.path("metadata"), template.path("spec"), false);
        }
    }

    private PodSecurityPolicy policy(String namespace) {
        List<PodSecurityPolicy> known = namespaces.byIndex(namespace);
        if (!known.isEmpty()) {
            return known.getFirst();
        }
        ObjectNode current = lookup.current(NAMESPACES, "", namespace);
        return settings.policy(current == null
                ? JsonNodes.FACTORY.missingNode()
                : current.path("metadata").path("labels"));
    }

    private void namespace(Attributes attributes, ObjectNode namespace) {
        JsonNode labels = namespace.path("metadata").path("labels");
        ObjectNode old = attributes.oldObject();
        JsonNode before = old == null ? labels.path("none") : old.path("metadata").path("labels");
        List<FieldError> problems = PodSecurityPolicy.problems(labels);
        // Allow unchanged invalid labels, so that other updates remain possible.
        if (!problems.isEmpty() && !PodSecurityPolicy.problems(before).equals(problems)) {
            throw new StatusException(Status.invalid(NAMESPACE, attributes.name(), problems));
        }
        if (old == null || settings.namespaces().contains(attributes.name())) {
            return;
        }
        Standard now = settings.policy(labels).enforced();
        Standard previous = settings.policy(before).enforced();
        boolean relaxed = now.version().equals(previous.version()) && now.level().compareTo(previous.level()) <= 0;
        if (now.level() != PodSecurityLevel.PRIVILEGED && !relaxed) {
            warnAboutExistingPods(attributes, now);
        }
    }

    /**
     * Warns about existing pods that violate the new level: one warning per set of failed checks, naming the first pod.
     */
    private void warnAboutExistingPods(Attributes attributes, Standard enforced) {
        List<ObjectNode> pods = prioritizePods(lookup.selectReadable(PODS, attributes.name(), "", ""));
        Map<String, TreeSet<String>> names = new TreeMap<>();
        for (ObjectNode pod : pods.subList(0, Math.min(pods.size(), MAX_PODS))) {
            List<String> reason = enforced.violations(latest, pod.path("metadata"), pod.path("spec")).stream()
                    .map(violation -> violation.substring(0, violation.indexOf(" ("))).toList();
            if (!reason.isEmpty()) {
                names.computeIfAbsent(String.join(", ", reason), first -> new TreeSet<>())
                        .add(pod.path("metadata").path("name").asString(""));
            }
        }
        if (pods.size() > MAX_PODS) {
            attributes.warnings().accept("new PodSecurity enforce level only checked against the first " + MAX_PODS
                    + " of " + pods.size() + " existing pods");
        }
        if (!names.isEmpty()) {
            attributes.warnings().accept("existing pods in namespace \"" + attributes.name()
                    + "\" violate the new PodSecurity enforce level \"" + enforced + "\"");
        }
        names.entrySet().stream().map(entry -> entry.getValue().first() + switch (entry.getValue().size()) {
            case 1 -> "";
            case 2 -> " (and 1 other pod)";
            default -> " (and " + (entry.getValue().size() - 1) + " other pods)";
        } + ": " + entry.getKey()).sorted().forEach(attributes.warnings());
    }

    /** Moves one pod of each controller to the front, since its other pods most likely have the same spec. */
    private List<ObjectNode> prioritizePods(List<ObjectNode> pods) {
        List<ObjectNode> first = new ArrayList<>();
        List<ObjectNode> further = new ArrayList<>();
        Set<String> controllers = new HashSet<>();
        for (ObjectNode pod : pods) {
            if (!settings.exempts(pod.path("spec"))) {
                String controller = pod.path("metadata").path("ownerReferences").valueStream()
                        .filter(owner -> owner.path("controller").booleanValue(false))
                        .map(owner -> owner.path("uid").asString("")).findFirst().orElse("");
                (controller.isEmpty() || controllers.add(controller) ? first : further).add(pod);
            }
        }
        first.addAll(further);
        return first;
    }
}
