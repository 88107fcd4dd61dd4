package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Feature;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.Configurations;
import io.myriad.apiserver.admission.IndexedInformer;
import io.myriad.apiserver.admission.placement.ExtendedResourceToleration;
import io.myriad.apiserver.admission.placement.PodNodeSelector;
import io.myriad.apiserver.admission.placement.PodTolerationRestriction;
import io.myriad.apiserver.admission.policy.Binding;
import io.myriad.apiserver.admission.policy.Invocations;
import io.myriad.apiserver.admission.policy.MutatingPolicies;
import io.myriad.apiserver.admission.policy.Policy;
import io.myriad.apiserver.admission.policy.ValidatingPolicies;
import io.myriad.apiserver.admission.webhook.MutatingWebhooks;
import io.myriad.apiserver.admission.webhook.ValidatingWebhooks;
import io.myriad.apiserver.admission.webhook.Webhook;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.admission.webhook.WebhookDispatcher;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.RbacAuthorizer;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.certificates.Reloaded;

/** The built-in admission plugins, in the order in which they run. */
public final class AdmissionPlugins {
    private static final Logger log = LoggerFactory.getLogger(AdmissionPlugins.class);
    private static final String GROUP = "admissionregistration.k8s.io";
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");

    /**
     * The storage of a resource, with its decoder and encoder.
     *
     * @param encoder encodes an object for storage, without a resource version
     * @param manifests decodes, defaults and validates an object from a static manifest
     */
    public record Source(ObjectStorage storage, Function<CachedObject, ObjectNode> decoder,
            Function<ObjectNode, byte[]> encoder, UnaryOperator<ObjectNode> manifests) {}

    private final Function<GroupVersionResource, Source> sources;
    private final Map<String, Path> manifests;
    private final MeterRegistry registry;
    private final List<IndexedInformer<?>> informers = new ArrayList<>();
    private final List<Reloaded<?>> files = new ArrayList<>();

    private AdmissionPlugins(Function<GroupVersionResource, Source> sources, Map<String, Path> manifests,
            MeterRegistry registry) {
        this.sources = sources;
        this.manifests = manifests;
        this.registry = registry;
    }

    /**
     * Creates the admission chain. Its informers do not run until it is started.
     *
     * @param choice the enabled plugins
     * @param lookup reads other objects for the plugins
     * @param sources returns the storage of a resource
     * @param objects converts and defaults objects for webhooks and policies
     * @param random the source of name suffixes
     * @param rbac the RBAC authorizer, or null if RBAC is disabled
     * @param authorizer authorizes the verbs {@code escalate}, {@code bind}, {@code approve} and {@code sign}
     * @param owners authorizes changes of owner references
     * @param client calls webhooks
     * @param embedded the plugins of a program that embeds the server, which run where mutating webhooks do
     * @param registry the registry for admission metrics
     * @throws IllegalArgumentException if {@code choice} names an unknown plugin
     * @throws UncheckedIOException if the static manifests cannot be loaded
     */
    public static AdmissionChain chain(PluginSelection choice, ObjectLookup lookup,
            Function<GroupVersionResource, Source> sources, AdmittedObjects objects, RandomGenerator random,
            @Nullable RbacAuthorizer rbac, Authorizer authorizer, Authorizer owners, WebhookClient client,
            List<AdmissionPlugin> embedded, MeterRegistry registry) {
        return new AdmissionPlugins(sources, choice.settings().manifests(), registry).chain(choice, lookup, objects,
                random, rbac, authorizer, owners, client, embedded);
    }

    private AdmissionChain chain(PluginSelection choice, ObjectLookup lookup, AdmittedObjects objects,
            RandomGenerator random, @Nullable RbacAuthorizer rbac, Authorizer authorizer, Authorizer owners,
            WebhookClient client, List<AdmissionPlugin> embedded) {
        List<AdmissionPlugin> plugins = new ArrayList<>(List.of(new NamespaceLifecycle(lookup), limitRanger(),
                new ServiceAccountAdmission(lookup, random), new NodeRestriction(lookup, authorizer),
                new TaintNodesByCondition(), new AlwaysPullImages(),
                podSecurity(lookup, choice.settings().podSecurity(), choice.features().version()),
                new PodNodeSelector(lookup, choice.settings().nodeSelectors()), new PriorityAdmission(lookup),
                new DefaultTolerationSeconds(choice.pods()),
                new PodTolerationRestriction(lookup, choice.settings().tolerations(), choice.features()),
                new ExtendedResourceToleration(),
                DefaultClass.ofClaims(lookup), new StorageObjectInUseProtection(),
                new OwnerReferencesPermissionEnforcement(owners, objects),
                new PersistentVolumeClaimResize(lookup), new RuntimeClassAdmission(lookup),
                CertificateRights.toApprove(authorizer), CertificateRights.toSign(authorizer),
                new ClusterTrustBundleAttest(authorizer),
                new CertificateSubjectRestriction(), DefaultClass.ofIngresses(lookup),
                new DenyServiceExternalIps(), podTopologyLabels(), new PodResizeValidator(lookup),
                new MutatingPolicies(choice.features().isEnabled(Feature.MUTATING_ADMISSION_POLICY)
                        ? policies("MutatingAdmissionPolicy", lookup, objects, authorizer)
                        : new Invocations(new Configurations<>(List::of, List::of),
                                new Configurations<>(List::of, List::of), lookup, objects, authorizer)),
                new MutatingWebhooks(new WebhookDispatcher(webhooks("MutatingWebhookConfiguration"), lookup, objects,
                        client, authorizer, random, registry), objects)));
        plugins.addAll(embedded);
        plugins.addAll(List.of(
                new ValidatingPolicies(policies("ValidatingAdmissionPolicy", lookup, objects, authorizer), registry),
                new ValidatingWebhooks(
                        new WebhookDispatcher(webhooks("ValidatingWebhookConfiguration"), lookup, objects,
                                client, authorizer, random, registry),
                        objects),
                resourceQuota(choice.settings().limited())));
        choice.check(plugins.stream().map(AdmissionPlugin::name).toList());
        plugins.removeIf(plugin -> !choice.isEnabled(plugin));
        if (!choice.pods().privileged()) {
            plugins.add(new PrivilegedContainers());
        }
        plugins.addFirst(new CertificateRequester());
        if (rbac != null) {
            plugins.add(new RoleEscalation(lookup, rbac, authorizer));
        }
        return new AdmissionChain(plugins, informers, files, registry);
    }

    private <T> IndexedInformer<T> informer(IndexedInformer<T> one) {
        informers.add(one);
        return one;
    }

    private Configurations<List<Webhook>> webhooks(String kind) {
        IndexedInformer<List<Webhook>> known = extension(kind, Webhook::of);
        Supplier<Map<String, List<ObjectNode>>> read = manifests(
                kind.replace("WebhookConfiguration", "AdmissionWebhook"), kind);
        return Configurations.of(new ManifestObjects<>(read, kind, Webhook::of), known);
    }

    private Invocations policies(String kind, ObjectLookup lookup, AdmittedObjects objects, Authorizer authorizer) {
        IndexedInformer<Policy> policies = extension(kind, Policy::of);
        IndexedInformer<Binding> bindings = extension(kind + "Binding", Binding::of);
        Supplier<Map<String, List<ObjectNode>>> read = manifests(kind, kind, kind + "Binding");
        return new Invocations(
                Configurations.of(new ManifestObjects<>(read, kind, Policy::of), policies),
                Configurations.of(new ManifestObjects<>(read, kind + "Binding", Binding::of), bindings),
                lookup, objects, authorizer);
    }

    /** Returns the objects of these kinds from a plugin's static manifests. */
    private Supplier<Map<String, List<ObjectNode>>> manifests(String plugin, String... kinds) {
        Path directory = manifests.get(plugin);
        if (directory == null) {
            return Map::of;
        }
        Map<String, UnaryOperator<ObjectNode>> accepted = new HashMap<>();
        for (String kind : kinds) {
            accepted.put(kind, source(GROUP, resource(kind)).manifests);
        }
        ManifestDirectory manifest = new ManifestDirectory(directory, accepted);
        try {
            Reloaded<Map<String, List<ObjectNode>>> read = Reloaded.every(Reloaded.INTERVAL, List.of(directory),
                    () -> manifest.read().stream()
                            .collect(Collectors.groupingBy(object -> object.path("kind").asString(""))),
                    log::info, log::warn);
            files.add(read);
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String resource(String kind) {
        String lower = kind.toLowerCase(Locale.ROOT);
        return lower.endsWith("y") ? lower.substring(0, lower.length() - 1) + "ies" : lower + "s";
    }

    private <T> IndexedInformer<T> extension(String kind, Function<ObjectNode, T> reader) {
        String resource = resource(kind);
        Source source = source(GROUP, resource);
        return informer(new IndexedInformer<>(resource, source.storage, (namespace, name) -> "",
                stored -> reader.apply(source.decoder.apply(stored))));
    }

    private Source source(String resource) {
        return source("", resource);
    }

    private Source source(String group, String resource) {
        return sources.apply(new GroupVersionResource(group, "v1", resource));
    }

    private LimitRanger limitRanger() {
        Source source = source("limitranges");
        return new LimitRanger(
                informer(new IndexedInformer<>("limitranges", source.storage, (namespace, name) -> namespace,
                        source.decoder::apply)));
    }

    private ResourceQuota resourceQuota(LimitedResources limited) {
        Source source = source("resourcequotas");
        QuotaAccessor counter = new QuotaAccessor(source.storage, source.decoder, source.encoder);
        return new ResourceQuota(informer(new IndexedInformer<>("resourcequotas", source.storage,
                (namespace, name) -> namespace, counter::observe)), counter, limited);
    }

    private PodTopologyLabels podTopologyLabels() {
        return new PodTopologyLabels(informer(new IndexedInformer<>("nodes", source("nodes").storage,
                (namespace, name) -> name, stored -> PodTopologyLabels.of(ObjectView.of(stored.bytes(), NODE)))));
    }

    private PodSecurity podSecurity(ObjectLookup lookup, PodSecuritySettings settings, KubernetesVersion latest) {
        Source source = source("namespaces");
        return new PodSecurity(informer(new IndexedInformer<>("namespaces", source.storage, (namespace, name) -> name,
                stored -> settings.policy(source.decoder.apply(stored).path("metadata").path("labels")))),
                lookup, settings, latest);
    }
}
