package io.myriad.apiserver.admission.plugin;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.KubernetesVersion;

import static org.assertj.core.api.Assertions.assertThat;

class PodSecurityChecksTest {
    private static final int LATEST = 37;
    private static final String STRICT = """
            {"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
             "containers": [{"name": "c", "securityContext": {"allowPrivilegeEscalation": false,
              "capabilities": {"drop": ["ALL"]}}}], "volumes": [{"name": "v", "emptyDir": {}}]}""";

    private static List<String> violations(PodSecurityLevel level, String spec) {
        ObjectNode none = Objects.json("{}");
        return PodSecurityChecks.violations(level, LATEST, none, Objects.json(spec));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"hostNetwork": true, "hostPID": true} | host namespaces (hostNetwork=true, hostPID=true)
            {"containers": [{"name": "c", "securityContext": {"privileged": true}}]} | privileged (container "c" must not
            {"containers": [{"name": "c", "securityContext": {"capabilities": {"add": ["SYS_ADMIN"]}}}]} | non-default capabilities
            {"volumes": [{"name": "v", "hostPath": {"path": "/"}}]} | hostPath volumes (volume "v")
            {"initContainers": [{"name": "i", "ports": [{"hostPort": 80}]}]} | hostPort (container "i"
            {"containers": [{"name": "c", "livenessProbe": {"httpGet": {"host": "x"}}}]} | probe or lifecycle host
            {"securityContext": {"seccompProfile": {"type": "Unconfined"}}} | seccompProfile (pod must not
            {"securityContext": {"seLinuxOptions": {"user": "u"}}} | seLinuxOptions (pod set forbidden
            {"securityContext": {"sysctls": [{"name": "kernel.msgmax"}]}} | forbidden sysctls (kernel.msgmax)
            {"containers": [{"name": "c", "securityContext": {"procMount": "Unmasked"}}]} | procMount
            {"containers": [{"name": "c", "securityContext": {"appArmorProfile": {"type": "Unconfined"}}}]} | forbidden AppArmor profile
            {"securityContext": {"windowsOptions": {"hostProcess": true}}} | hostProcess
            """)
    void baselineForbids(String spec, String violation) {
        assertThat(violations(PodSecurityLevel.BASELINE, spec)).singleElement().asString().contains(violation);
        assertThat(violations(PodSecurityLevel.PRIVILEGED, spec)).isEmpty();
    }

    @Test
    void anOrdinaryPodIsBaselineAndNotRestricted() {
        String ordinary = """
                {"containers": [{"name": "c"}], "volumes": [{"name": "v", "nfs": {}}]}""";
        assertThat(violations(PodSecurityLevel.BASELINE, ordinary)).isEmpty();
        assertThat(violations(PodSecurityLevel.RESTRICTED, ordinary)).extracting(text -> text.split(" \\(")[0])
                .containsExactly("allowPrivilegeEscalation != false", "unrestricted capabilities",
                        "restricted volume types", "runAsNonRoot != true", "seccompProfile");
    }

    @Test
    void aStrictPodIsRestricted() {
        assertThat(violations(PodSecurityLevel.RESTRICTED, STRICT)).isEmpty();
        assertThat(violations(PodSecurityLevel.RESTRICTED, STRICT.replace("\"runAsNonRoot\": true",
                "\"runAsNonRoot\": true, \"runAsUser\": 0"))).singleElement().asString().startsWith("runAsUser=0");
    }

    @Test
    void labelsThatMeanNothingAreReportedAndEnforceTheStrictest() {
        ObjectNode labels = Objects.json("""
                {"pod-security.kubernetes.io/enforce": "nope", "pod-security.kubernetes.io/warn-version": "1.2"}""");
        assertThat(PodSecurityPolicy.problems(labels)).extracting(error -> error.field()).containsExactly(
                "metadata.labels[pod-security.kubernetes.io/enforce]",
                "metadata.labels[pod-security.kubernetes.io/warn-version]");
        PodSecurityPolicy policy = PodSecurityPolicy.of(labels, PodSecurityPolicy.PRIVILEGED);
        assertThat(policy.enforced()).hasToString("restricted:latest");
        assertThat(PodSecurityPolicy.of(Objects.json("{\"app\": \"a\"}"), PodSecurityPolicy.PRIVILEGED).isPrivileged())
                .isTrue();
    }

    /** Pods, the versions of the standards that they were tried with, and what the real plugin says. */
    @Test
    void decidesAsTheRealOne() throws IOException {
        SoftAssertions verdicts = new SoftAssertions();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                PodSecurityChecksTest.class.getResourceAsStream("/access/pod-security.jsonl"),
                StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                ObjectNode pod = Objects.json(line);
                PodSecurityLevel level = PodSecurityLevel.parse(pod.path("level").stringValue());
                verdicts.assertThat(PodSecurityChecks.violations(level, pod.path("since").intValue(), pod,
                        pod.path("spec")).isEmpty()).as(line).isEqualTo(pod.path("allowed").booleanValue());
                verdicts.assertThat(String.join(", ", PodSecurityChecks.violations(level, pod.path("until").intValue(),
                        pod, pod.path("spec")))).as(line).isEqualTo(pod.path("message").stringValue(""));
            }
        }
        verdicts.assertAll();
    }

    @Test
    void aNamespaceMayKeepToAnOlderVersion() {
        ObjectNode pod = Objects.json("""
                {"containers": [{"name": "c", "livenessProbe": {"httpGet": {"host": "x"}}}]}""");
        ObjectNode none = Objects.json("{}");
        for (String version : new String[]{"v1.33", "v1.34", "latest", "v1.99"}) {
            PodSecurityPolicy policy = PodSecurityPolicy.of(Objects.json("""
                    {"pod-security.kubernetes.io/enforce": "baseline",
                     "pod-security.kubernetes.io/enforce-version": "%s"}""".formatted(version)),
                    PodSecurityPolicy.PRIVILEGED);
            assertThat(policy.enforced().violations(KubernetesVersion.LATEST, none, pod).isEmpty()).as(version)
                    .isEqualTo(version.equals("v1.33"));
        }
    }
}
