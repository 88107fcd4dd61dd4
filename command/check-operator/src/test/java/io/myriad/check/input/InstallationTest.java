package io.myriad.check.input;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;
import io.myriad.check.model.Grant;
import io.myriad.throwaway.Manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class InstallationTest {
    private static String binding(String kind, String account) {
        return """
                {apiVersion: rbac.authorization.k8s.io/v1, kind: %s, metadata: {name: %s}, roleRef: {kind: ClusterRole, name: reader},
                 subjects: [{kind: ServiceAccount, name: %2$s}]}
                ---
                """
                .formatted(kind, account);
    }

    private static final String REST = """
            {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader},
             rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: hooks}, spec: {ports: [{port: 443, targetPort: https}]}}
            ---
            {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: hooks},
             webhooks: [{clientConfig: {service: {name: hooks}}}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: manager}
            spec:
              template:
                spec:
                  serviceAccountName: manager
                  containers:
                  - {name: kube-rbac-proxy, resources: {limits: {memory: 1Mi}}}
                  - name: manager
                    resources: {limits: {memory: 2Mi}}
                    ports: [{name: https, containerPort: 8443}]
                    env:
                    - {name: MODE, value: fast}
                    - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
                    - {name: TOKEN, valueFrom: {secretKeyRef: {name: token, key: token}}}
            """;

    @Test
    void theAccountWithAWorkloadIsTheOperators() {
        Installation installation = Installation
                .of(Yaml.manifests(binding("ClusterRoleBinding", "agent") + binding("RoleBinding", "manager") + REST),
                        "ops", "");

        assertThat(installation.user()).isEqualTo("system:serviceaccount:ops:manager");
        assertThat(installation.grants()).containsExactly(new Grant("", "pods", "get", "ops"));
        assertThat(installation.memoryLimitBytes()).hasValue(2 << 20);
        assertThat(installation.webhookPort()).hasValue(8443);
        assertThat(new Variables(installation.pod(), Map.of()).values())
                .isEqualTo(Map.of("MODE", "fast", "POD_NAMESPACE", "ops"));
        assertThat(installation.manifests().getLast().object().at("/spec/replicas").asInt(1)).isZero();
    }

    @Test
    void anAmbiguousAccountMustBeChosen() {
        List<Manifest> manifests = Yaml.manifests(binding("RoleBinding", "one") + binding("RoleBinding", "two") + REST);

        assertThatThrownBy(() -> Installation.of(manifests, "ops", ""))
                .hasMessageEndingWith("--service-account: one, two");
        assertThat(Installation.of(manifests, "ops", "two").serviceAccount()).isEqualTo("two");
        assertThatThrownBy(() -> Installation.of(Yaml.manifests(REST), "ops", ""))
                .hasMessageContaining("add the operator's RBAC");
    }

    @Test
    void theOperatorRunsAsItsWorkloadIfTheBindingNamesAnotherNamespace() {
        Installation installation = Installation.of(Yaml.manifests(
                binding("ClusterRoleBinding", "manager").replace("manager}]", "manager, namespace: other}]") + REST),
                "ops", "");

        assertThat(installation.user()).isEqualTo("system:serviceaccount:ops:manager");
        assertThat(installation.grants()).isEmpty();
        assertThat(installation.memoryLimitBytes()).isPresent();
        assertThat(installation.notes()).singleElement().asString().contains("ops/manager", "other/manager");
    }

    @Test
    void aChoiceRemovesTheDoubtAboutAnUnboundWorkload() {
        List<Manifest> manifests = Yaml.manifests(binding("RoleBinding", "one") + REST);

        assertThat(Installation.of(manifests, "ops", "").doubt()).isPresent();
        assertThat(Installation.of(manifests, "ops", "one").doubt()).isEmpty();
        assertThat(Installation.of(manifests, "ops", "manager").memoryLimitBytes()).isPresent();
    }

    @Test
    void aSubjectWithoutANamespaceIsLeftForTheServerToReject() {
        assertThat(Installation.of(Yaml.manifests(binding("ClusterRoleBinding", "manager") + REST), "ops", "")
                .manifests().getFirst().object().at("/subjects/0").has("namespace")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"v2, v2, false", "v1, v2, true", "v2, v3, true"})
    void aConversionWebhookIsNeededOnlyForAnotherVersionThanTheStoredOne(String sample, String preferred,
            boolean needed) {
        Installation installation = Installation.of(
                Yaml.manifests(binding("RoleBinding", "manager")
                        + """
                                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: shops.example.com},
                                 spec: {group: example.com, names: {kind: Shop}, versions: [{name: v1}, {name: v2, storage: true}],
                                        conversion: {webhook: {clientConfig: {}}}}}"""),
                "ops", "");

        assertThat(installation.needsWebhooks(
                Yaml.manifests("{apiVersion: example.com/" + sample + ", kind: Shop, metadata: {name: a}}"),
                Map.of("shops.example.com", preferred))).isEqualTo(needed);
    }

    @Test
    void aSecondDocumentForAnObjectBeginsARevision() {
        Samples samples = Samples
                .of(Yaml.manifests(Stream.of("Namespace a", "Secret a", "Shop a", "Shop a", "Secret a", "Shop a")
                        .map(words -> "{apiVersion: v1, kind: %s, metadata: {name: %s}}"
                                .formatted((Object[]) words.split(" ", -1)))
                        .collect(Collectors.joining("\n---\n"))));

        assertThat(samples.revisions()).map(step -> step.stream().map(Manifest::kind).toList())
                .containsExactly(List.of("Secret", "Shop"), List.of("Shop", "Secret"), List.of("Shop"));
        assertThat(samples.withCopies(3)).map(Manifest::name).containsExactly("a", "a", "a-2", "a-3");
    }
}
