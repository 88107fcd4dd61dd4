package io.myriad.check.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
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
 * @param doubt why the ServiceAccount may not be the operator's
 * @param notes remarks on the ServiceAccount
 */
public record Installation(List<Manifest> manifests, String defaultNamespace, String namespace, String serviceAccount,
        JsonNode container, Optional<String> doubt, List<String> notes) {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet");
    /** The default of controller-runtime. */
    private static final int WEBHOOK_PORT = 9443;
    private static final Pattern LEADER_ELECTION = Pattern.compile("--?(enable-)?leader-?elect(ion)?(=true)?");

    private record Account(String namespace, String name) {
        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }

    /**
     * Finds the operator's ServiceAccount: the only one that a binding names, or the only such one with a workload. If a
     * binding has the name of a workload's account but another namespace, the operator runs as that workload would.
     *
     * @param chosen the name that the user gave, or empty
     */
    public static Installation of(List<Manifest> originals, String defaultNamespace, String chosen) {
        List<Manifest> manifests = originals.stream().map(Manifest::copy).toList();
        List<Account> bound = manifests.stream().flatMap(manifest -> subjects(manifest, defaultNamespace)).distinct()
                .toList();
        List<Account> unbound = workloads(manifests).map(workload -> accountOf(workload, defaultNamespace))
                .filter(account -> !bound.contains(account)).distinct().toList();
        List<Account> accounts = bound.stream()
                .map(account -> workload(manifests, account, defaultNamespace).isPresent()
                        ? account
                        : named(unbound, account.name).findFirst().orElse(account))
                .distinct().toList();
        List<Account> candidates = chosen.isEmpty()
                ? accounts
                : named(named(accounts, chosen).findAny().isPresent() ? accounts : unbound, chosen).toList();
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
        Optional<String> doubt = unbound.stream().filter(_ -> chosen.isEmpty() && workload.isEmpty()).findFirst()
                .map(other -> "no workload runs as the bound ServiceAccount " + account + ", but one runs as " + other
                        + ", which no binding names; choose the operator's with --service-account");
        return new Installation(manifests, defaultNamespace, account.namespace, account.name,
                workload.map(Installation::mainContainer).orElse(JsonNodes.FACTORY.missingNode()), doubt,
                bound.contains(account) ? List.of() : List.of(describeUnbound(account, bound)));
    }

    private static Stream<Account> named(List<Account> accounts, String name) {
        return accounts.stream().filter(account -> account.name.equals(name));
    }

    private static String describeUnbound(Account account, List<Account> bound) {
        return "the operator's workload runs as the ServiceAccount " + account + ", which no binding names"
                + named(bound, account.name).findFirst().map(other -> "; one names " + other
                        + ". Correct the binding, or pass --namespace " + other.namespace
                        + " if the operator is installed there").orElse("");
    }

    /** Returns the ServiceAccounts of a binding. The API server rejects a ClusterRoleBinding that omits their namespace. */
    private static Stream<Account> subjects(Manifest binding, String defaultNamespace) {
        return binding.object().path("subjects").valueStream()
                .filter(subject -> binding.kind().endsWith("RoleBinding")
                        && subject.path("kind").stringValue("").equals("ServiceAccount"))
                .map(subject -> new Account(
                        Optional.of(subject.path("namespace").stringValue("")).filter(name -> !name.isEmpty())
                                .orElse(namespaceOf(binding, defaultNamespace)),
                        subject.path("name").stringValue("")));
    }

    private static String namespaceOf(Manifest manifest, String defaultNamespace) {
        return manifest.namespace().isEmpty() ? defaultNamespace : manifest.namespace();
    }

    private static Optional<Manifest> workload(List<Manifest> manifests, Account account, String defaultNamespace) {
        return workloads(manifests).filter(workload -> accountOf(workload, defaultNamespace).equals(account))
                .findFirst();
    }

    private static Stream<Manifest> workloads(List<Manifest> manifests) {
        return manifests.stream().filter(manifest -> WORKLOADS.contains(manifest.kind()));
    }

    private static Account accountOf(Manifest workload, String defaultNamespace) {
        JsonNode pod = workload.object().path("spec").path("template").path("spec");
        return new Account(namespaceOf(workload, defaultNamespace),
                Stream.of(pod.path("serviceAccountName"), pod.path("serviceAccount")).map(name -> name.stringValue(""))
                        .filter(name -> !name.isEmpty()).findFirst().orElse("default"));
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

    /** Whether the container's arguments enable leader election. */
    public boolean electsLeader() {
        return Stream.of("command", "args").flatMap(field -> container.path(field).valueStream())
                .anyMatch(word -> LEADER_ELECTION.matcher(word.stringValue("")).matches());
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

    /**
     * Whether the cluster cannot handle the samples without the operator's webhooks. A conversion webhook is not called
     * while a definition's stored version is that of its samples, and also the preferred one, which controllers read.
     *
     * @param preferredVersions the preferred version in discovery, by the name of the definition
     */
    public boolean needsWebhooks(List<Manifest> samples, Map<String, String> preferredVersions) {
        return manifests.stream().filter(manifest -> WebhookManifests.webhooks(manifest).findAny().isPresent())
                .anyMatch(manifest -> WebhookManifests.isConfiguration(manifest)
                        || needsConversion(manifest, samples, preferredVersions.getOrDefault(manifest.name(), "")));
    }

    private static boolean needsConversion(Manifest definition, List<Manifest> samples, String preferred) {
        JsonNode spec = definition.object().path("spec");
        Stream<String> stored = spec.path("versions").valueStream()
                .filter(version -> version.path("storage").asBoolean(false))
                .map(version -> version.path("name").stringValue(""));
        Stream<String> written = samples.stream()
                .filter(sample -> sample.type().group().equals(spec.path("group").stringValue(""))
                        && sample.kind().equals(spec.path("names").path("kind").stringValue("")))
                .map(sample -> sample.type().version());
        return !Stream.concat(stored, written).allMatch(preferred::equals);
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
