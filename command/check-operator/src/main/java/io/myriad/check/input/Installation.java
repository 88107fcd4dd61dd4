package io.myriad.check.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.check.model.Grant;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.WebhookManifests;

/**
 * The operator's manifests, and what they say about its process.
 *
 * @param container the operator's container; a missing node if the manifests have no workload for it
 */
public record Installation(List<Manifest> manifests, String defaultNamespace, String namespace, String serviceAccount,
        JsonNode container) {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet");
    /** The default of controller-runtime. */
    private static final int WEBHOOK_PORT = 9443;

    private record Account(String namespace, String name) {}

    /**
     * Finds the operator's ServiceAccount: the only one that a binding names, or the only such one with a workload.
     *
     * @param chosen the name that the user gave, or empty
     */
    public static Installation of(List<Manifest> originals, String defaultNamespace, String chosen) {
        List<Manifest> manifests = originals.stream().map(Manifest::copy).toList();
        List<Account> accounts = manifests.stream().flatMap(manifest -> subjects(manifest, defaultNamespace)).distinct()
                .toList();
        List<Account> candidates = accounts.stream().filter(account -> chosen.isEmpty() || account.name.equals(chosen))
                .toList();
        if (candidates.size() > 1) {
            candidates = candidates.stream()
                    .filter(account -> workload(manifests, account, defaultNamespace).isPresent()).toList();
        }
        if (candidates.size() != 1) {
            throw new UserError(accounts.isEmpty()
                    ? "no RoleBinding or ClusterRoleBinding in the manifests names a ServiceAccount; add the operator's RBAC manifests"
                    : "cannot tell the operator's ServiceAccount; choose one of these with --service-account: "
                            + accounts.stream().map(Account::name).distinct().collect(Collectors.joining(", ")));
        }
        Account account = candidates.getFirst();
        Optional<Manifest> workload = workload(manifests, account, defaultNamespace);
        // The local process takes the place of its pods.
        workload.ifPresent(manifest -> manifest.object().withObjectProperty("spec").put("replicas", 0));
        return new Installation(manifests, defaultNamespace, account.namespace, account.name,
                workload.map(Installation::mainContainer).orElse(JsonNodes.FACTORY.missingNode()));
    }

    /** Returns the ServiceAccounts of a binding, and completes those that name no namespace. */
    private static Stream<Account> subjects(Manifest binding, String defaultNamespace) {
        List<Account> accounts = new ArrayList<>();
        for (JsonNode subject : binding.object().path("subjects")) {
            if (binding.kind().endsWith("RoleBinding")
                    && subject.path("kind").stringValue("").equals("ServiceAccount")) {
                String namespace = subject.path("namespace").stringValue(namespaceOf(binding, defaultNamespace));
                subject.asObject().put("namespace", namespace);
                accounts.add(new Account(namespace, subject.path("name").stringValue("")));
            }
        }
        return accounts.stream();
    }

    private static String namespaceOf(Manifest manifest, String defaultNamespace) {
        return manifest.namespace().isEmpty() ? defaultNamespace : manifest.namespace();
    }

    private static Optional<Manifest> workload(List<Manifest> manifests, Account account, String defaultNamespace) {
        return manifests.stream().filter(manifest -> WORKLOADS.contains(manifest.kind())
                && account.equals(new Account(namespaceOf(manifest, defaultNamespace), manifest.object().path("spec")
                        .path("template").path("spec").path("serviceAccountName").stringValue("default"))))
                .findFirst();
    }

    private static JsonNode mainContainer(Manifest workload) {
        JsonNode containers = workload.object().path("spec").path("template").path("spec").path("containers");
        return containers.valueStream().filter(each -> !each.path("name").stringValue("").equals("kube-rbac-proxy"))
                .findFirst().orElse(containers.path(0));
    }

    /** Returns the user name of the ServiceAccount. */
    public String user() {
        return "system:serviceaccount:" + namespace + ":" + serviceAccount;
    }

    /** Returns the container's memory limit. */
    public OptionalLong memoryLimitBytes() {
        JsonNode limit = container.path("resources").path("limits").get("memory");
        return limit == null ? OptionalLong.empty() : OptionalLong.of(Quantity.parse(limit.asString("")).value());
    }

    /** Returns the pod that the operator's workload would create. */
    public OperatorPod pod() {
        return OperatorPod.of(
                workload(manifests, new Account(namespace, serviceAccount), defaultNamespace)
                        .map(manifest -> manifest.object().path("spec").path("template"))
                        .orElse(JsonNodes.FACTORY.missingNode()),
                this,
                manifests.stream().filter(each -> namespaceOf(each, defaultNamespace).equals(namespace)).toList());
    }

    /** Returns the permissions of the roles in the manifests that are bound to the ServiceAccount. */
    public List<Grant> grants() {
        List<Grant> grants = new ArrayList<>();
        for (Manifest binding : manifests) {
            if (subjects(binding, defaultNamespace).anyMatch(new Account(namespace, serviceAccount)::equals)) {
                String scope = binding.kind().equals("RoleBinding") ? namespaceOf(binding, defaultNamespace) : "";
                JsonNode reference = binding.object().path("roleRef");
                manifests.stream().filter(role -> role.kind().equals(reference.path("kind").stringValue(""))
                        && role.name().equals(reference.path("name").stringValue(""))
                        && (role.kind().equals("ClusterRole") || namespaceOf(role, defaultNamespace).equals(scope)))
                        .forEach(role -> grants.addAll(Grant.of(role.object(), scope)));
            }
        }
        return grants;
    }

    /** Returns the target port of the Service that the webhooks name; empty if the manifests have no webhooks. */
    public OptionalInt webhookPort() {
        return manifests.stream().flatMap(WebhookManifests::webhooks)
                .mapToInt(webhook -> targetPort(webhook.path("clientConfig").path("service"))).findFirst();
    }

    private int targetPort(JsonNode reference) {
        JsonNode target = manifests.stream()
                .filter(manifest -> manifest.kind().equals("Service")
                        && manifest.name().equals(reference.path("name").stringValue("")))
                .flatMap(service -> service.object().path("spec").path("ports").valueStream())
                .filter(port -> port.path("port").asInt(0) == reference.path("port").asInt(443))
                .map(port -> port.path("targetPort")).findFirst().orElse(JsonNodes.FACTORY.missingNode());
        return container.path("ports").valueStream()
                .filter(port -> target.isString() && port.path("name").equals(target))
                .mapToInt(port -> port.path("containerPort").asInt(WEBHOOK_PORT)).findFirst()
                .orElse(target.asInt(WEBHOOK_PORT));
    }
}
