package io.myriad.apiserver.registry.stored;

import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.apiserver.kind.strategy.Defaults;

/** Preserves the meaning of old objects where their version had other defaults, or read a value differently. */
final class OldSemantics {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String EMPTY_SELECTOR = "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";
    private static final String ZERO_SHARES = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";
    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final int DEFAULT_SHARES = 30;
    private static final int WEBHOOK_TIMEOUT_SECONDS = 30;

    private OldSemantics() {}

    /** Changes an object that was stored in the given version, and has the fields of the storage version. */
    static void apply(GroupVersionKind kind, ObjectNode object) {
        switch (kind.version() + " " + kind.kind()) {
            case "v1beta1 Deployment", "v1beta1 DaemonSet", "v1beta1 StatefulSet", "v1beta1 ReplicaSet" ->
                workload(kind, Defaults.object(object, "spec"));
            case "v1beta1 PodDisruptionBudget" -> budgetSelector(object.path("spec").path("selector"));
            case "v1beta1 EndpointSlice" -> each(object.path("endpoints"), OldSemantics::endpoint);
            case "v1beta1 Ingress" -> each(OldFields.ingressPaths(object),
                    path -> Defaults.optionalText(path, "pathType", "ImplementationSpecific"));
            case "v1beta1 MutatingWebhookConfiguration", "v1beta1 ValidatingWebhookConfiguration" ->
                each(object.path("webhooks"), OldSemantics::webhook);
            case "v1beta1 CertificateSigningRequest" -> signingRequest(object);
            case "v1beta1 PriorityLevelConfiguration", "v1beta2 PriorityLevelConfiguration",
                    "v1beta3 PriorityLevelConfiguration" ->
                priorityLevel(object);
            case "v1alpha1 RoleBinding", "v1alpha1 ClusterRoleBinding" ->
                each(object.path("subjects"), OldSemantics::subject);
            default -> {}
        }
    }

    private static void each(Iterable<JsonNode> list, Consumer<ObjectNode> change) {
        for (JsonNode element : list) {
            if (element instanceof ObjectNode object) {
                change.accept(object);
            }
        }
    }

    private static void workload(GroupVersionKind kind, ObjectNode spec) {
        JsonNode labels = spec.path("template").path("metadata").path("labels");
        if (Defaults.absent(spec, "selector") && labels.isObject()) {
            spec.putObject("selector").set("matchLabels", labels.deepCopy());
        }
        switch (kind.kind()) {
            case "DaemonSet", "StatefulSet" ->
                Defaults.text(Defaults.object(spec, "updateStrategy"), "type", "OnDelete");
            case "Deployment" -> {
                boolean apps = kind.group().equals("apps");
                Defaults.number(spec, "revisionHistoryLimit", apps ? 2 : Integer.MAX_VALUE);
                if (!apps) {
                    Defaults.number(spec, "progressDeadlineSeconds", Integer.MAX_VALUE);
                }
            }
            default -> {}
        }
    }

    /** An empty selector selected no pod, and now selects all. Upstream expresses each with a label that no pod has. */
    private static void budgetSelector(JsonNode old) {
        if (!(old instanceof ObjectNode selector)) {
            return;
        }
        if (selector.path("matchLabels").isEmpty() && selector.path("matchExpressions").isEmpty()) {
            selector.putArray("matchExpressions").addObject().put("key", EMPTY_SELECTOR).put("operator", "Exists");
        } else if (selector.path("matchExpressions") instanceof ArrayNode expressions) {
            expressions.removeIf(expression -> expression.path("key").asString("").equals(EMPTY_SELECTOR));
        }
    }

    private static void endpoint(ObjectNode endpoint) {
        if (endpoint.path("deprecatedTopology") instanceof ObjectNode topology) {
            JsonNode zone = topology.remove("topology.kubernetes.io/zone");
            if (zone != null) {
                endpoint.set("zone", zone);
            }
            if (topology.path(HOSTNAME).equals(endpoint.path("nodeName"))) {
                topology.remove(HOSTNAME);
            }
        }
    }

    private static void webhook(ObjectNode webhook) {
        Defaults.optionalText(webhook, "failurePolicy", "Ignore");
        Defaults.optionalText(webhook, "matchPolicy", "Exact");
        Defaults.optionalText(webhook, "sideEffects", "Unknown");
        Defaults.number(webhook, "timeoutSeconds", WEBHOOK_TIMEOUT_SECONDS);
        if (webhook.path("admissionReviewVersions").isEmpty()) {
            webhook.putArray("admissionReviewVersions").add("v1beta1");
        }
    }

    private static void signingRequest(ObjectNode object) {
        ObjectNode spec = Defaults.object(object, "spec");
        Defaults.text(spec, "signerName", "kubernetes.io/legacy-unknown");
        if (spec.path("usages").isEmpty()) {
            spec.putArray("usages").add("digital signature").add("key encipherment");
        }
        each(object.path("status").path("conditions"), condition -> Defaults.text(condition, "status", "True"));
    }

    /** Zero shares meant the default, unless an annotation preserved them. */
    private static void priorityLevel(ObjectNode object) {
        boolean preserved = object.path("metadata").path("annotations") instanceof ObjectNode annotations
                && annotations.remove(ZERO_SHARES) != null;
        if (object.path("spec").path("limited") instanceof ObjectNode limited) {
            Defaults.positive(limited, "nominalConcurrencyShares", preserved ? 0 : DEFAULT_SHARES);
        }
    }

    /** The place of the API group held an API version, and the user {@code *} stood for all authenticated users. */
    private static void subject(ObjectNode subject) {
        String kind = subject.path("kind").asString("");
        subject.put("apiGroup", kind.equals("User") || kind.equals("Group")
                ? RBAC
                : GroupVersionKind.of(subject.path("apiGroup").asString(""), kind).group());
        if (kind.equals("User") && subject.path("name").asString("").equals("*")) {
            subject.put("kind", "Group").put("name", "system:authenticated");
        }
    }
}
