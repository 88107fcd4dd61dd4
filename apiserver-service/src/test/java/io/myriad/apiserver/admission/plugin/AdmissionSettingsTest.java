package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.plugin.PodSecurityPolicy.Standard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class AdmissionSettingsTest {
    private static final String PODS = """
            apiVersion: pod-security.admission.config.k8s.io/v1
            kind: PodSecurityConfiguration
            defaults: {enforce: baseline, enforce-version: v1.30, warn: restricted}
            exemptions: {usernames: [jane], namespaces: [free], runtimeClasses: [sandbox]}
            """;

    @TempDir
    private Path directory;

    private AdmissionSettings read(String plugins) throws IOException {
        return AdmissionSettings.read(Files.writeString(directory.resolve("admission.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AdmissionConfiguration
                plugins: [%s]
                """.formatted(plugins)));
    }

    @Test
    void namespacesHaveTheDefaultsUnlessTheySayOtherwise() throws IOException {
        Files.writeString(directory.resolve("pods.yaml"), PODS);
        PodSecuritySettings settings = read("{name: PodSecurity, path: pods.yaml}, {name: X}")
                .podSecurity();
        Standard strict = new Standard(PodSecurityLevel.RESTRICTED, "latest");
        assertThat(settings.policy(Objects.json("{}"))).isEqualTo(
                new PodSecurityPolicy(new Standard(PodSecurityLevel.BASELINE, "v1.30"), Standard.PRIVILEGED, strict));
        assertThat(settings.policy(Objects.json("{\"pod-security.kubernetes.io/enforce\": \"privileged\"}"))).isEqualTo(
                new PodSecurityPolicy(new Standard(PodSecurityLevel.PRIVILEGED, "v1.30"), Standard.PRIVILEGED, strict));
        ObjectNode sandboxed = Objects.json("{\"runtimeClassName\": \"sandbox\"}");
        var write = Objects.Write.create("pods", "x", Objects.json("{}")).attributes();
        assertThat(settings.exemption(write)).isNull();
        assertThat(settings.exempts(Objects.json("{}"))).isFalse();
        assertThat(settings.exempts(sandboxed)).isTrue();
        assertThat(PodSecuritySettings.NONE.policy(Objects.json("{}")).isPrivileged()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "{name: PodSecurity, configuration: {kind: Pods}}|PodSecurityConfiguration",
            "{name: ResourceQuota, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: ResourceQuotaConfiguration, limitedResources: [{}]}}|limitedResources[0].resource",
            "{name: ValidatingAdmissionWebhook, configuration: {}}|WebhookAdmissionConfiguration",
            "{name: ValidatingAdmissionWebhook, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration, kubeConfigFile: a}}|kubeConfigFile",
            "{name: ValidatingAdmissionPolicy, configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: ValidatingAdmissionPolicyConfiguration, staticManifestsDir: a}}|must be an absolute file path",
            "{name: PodSecurity, configuration: {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, defaults: {enforce: strict}}}|defaults.enforce: Invalid value"})
    void whatMakesNoSenseIsNamed(String plugin, String named) {
        assertThatThrownBy(() -> read(plugin)).isInstanceOf(IOException.class).hasMessageContaining("admission.yaml")
                .hasMessageContaining(named);
    }
}
