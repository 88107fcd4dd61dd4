package io.myriad.apiserver.admission.plugin;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.storage.KnownObjects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PluginSelectionTest {
    /** What kube-apiserver v1.37.2 runs by default, in its order. */
    private static final List<String> DEFAULT = List.of("NamespaceLifecycle", "LimitRanger", "ServiceAccount",
            "TaintNodesByCondition", "PodSecurity", "Priority", "DefaultTolerationSeconds", "DefaultStorageClass",
            "StorageObjectInUseProtection", "PodGroupProtection", "PersistentVolumeClaimResize", "RuntimeClass",
            "CertificateApproval", "CertificateSigning", "ClusterTrustBundleAttest", "CertificateSubjectRestriction",
            "DefaultIngressClass", "PodTopologyLabels", "NodeDeclaredFeatureValidator", "PodResizeValidator",
            "MutatingAdmissionPolicy", "ValidatingAdmissionPolicy", "ValidatingAdmissionWebhook", "ResourceQuota");

    private static final AdmittedObjects NO_OBJECTS = new AdmittedObjects() {
        @Override
        public List<Version> equivalentVersions(GroupVersionResource resource) {
            return List.of();
        }

        @Override
        public @Nullable RestMapping restMapping(GroupVersionKind kind) {
            return null;
        }

        @Override
        public ObjectNode converted(ObjectNode object, Version from, Version to) {
            return object;
        }

        @Override
        public ObjectNode merged(ObjectNode object, ObjectNode configuration, Version version) {
            return configuration;
        }

        @Override
        public ObjectNode decodeAndDefault(ObjectNode patched, Version version) {
            return patched;
        }

        @Override
        public ObjectNode decodeAndDefaultStrictly(ObjectNode patched, Version version) {
            return patched;
        }
    };

    private static List<String> running(String enabled, String disabled) {
        KnownObjects lookup = new KnownObjects();
        Map<GroupVersionResource, Objects> stored = new ConcurrentHashMap<>();
        try (AdmissionChain chain = AdmissionPlugins.chain(
                new PluginSelection(Features.LATEST, names(enabled), names(disabled),
                        new PluginSelection.PodSettings(true, 300, 300), AdmissionSettings.NONE),
                lookup,
                name -> new AdmissionPlugins.Source(
                        stored.computeIfAbsent(name, any -> new Objects(name.resource(), "ConfigMap")).storage(),
                        Objects::read, Objects::bytes, UnaryOperator.identity()),
                NO_OBJECTS, new Random(1), null, new AuthorizerChain(List::of, Features.LATEST),
                new AuthorizerChain(List::of, Features.LATEST),
                new WebhookClient(new ServiceAddresses(lookup, new Random(1)), new BackendClient(true)), List.of(),
                new SimpleMeterRegistry())) {
            return chain.names();
        }
    }

    private static List<String> names(String list) {
        return list.isEmpty() ? List.of() : Arrays.asList(list.split(" "));
    }

    @Test
    void thoseOfTheRealServerRunByDefault() {
        assertThat(running("", "")).containsSubsequence(
                DEFAULT.stream().filter(name -> !PluginSelection.UNSUPPORTED.contains(name)).toList())
                .contains("NodeRestriction").doesNotContain("AlwaysPullImages", "DenyServiceExternalIPs");
    }

    @Test
    void eachCanBeSwitchedOff() {
        for (String name : DEFAULT) {
            assertThat(running("", name)).doesNotContain(name);
        }
        assertThat(running("AlwaysPullImages DenyServiceExternalIPs", "")).contains("AlwaysPullImages",
                "DenyServiceExternalIPs");
        assertThat(running("NodeRestriction AlwaysAdmit Priority", "PodNodeSelector")).contains("NodeRestriction");
    }

    @ParameterizedTest(name = "enable {0}, disable {1}: {2}")
    @CsvSource({"Nonsense,'',--enable-admission-plugins: unknown admission plugin \"Nonsense\"",
            "'',Nonsense,--disable-admission-plugins: unknown admission plugin \"Nonsense\"",
            "EventRateLimit,'',\"EventRateLimit\" is not supported", "Priority,Priority,both name \"Priority\""})
    void whatCannotBeDoneIsRefused(String enabled, String disabled, String why) {
        assertThatThrownBy(() -> running(enabled, disabled)).hasMessageContaining(why);
    }
}
