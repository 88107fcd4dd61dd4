package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.IndexedInformer;
import io.myriad.apiserver.admission.WarningRecorder;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.storage.KnownObjects;

import static org.assertj.core.api.Assertions.assertThat;

/** What is said of pods beside the answer: warnings, and notes for the audit log. */
class PodSecurityTest {
    private static final String PREFIX = "pod-security.kubernetes.io/";
    private static final String POD = "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {%s\"containers\": [{\"name\": \"c\", \"image\": \"%s\"}]}}";
    private static final String ROOT = "\"hostPID\": true, ";
    private static final String VIOLATION = "\"baseline:latest\": host namespaces (hostPID=true)";

    private final Objects namespaces = new Objects("namespaces", "Namespace");
    private final KnownObjects known = new KnownObjects();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> notes = new HashMap<>();

    private final WarningRecorder remarks = new WarningRecorder() {
        @Override
        public void accept(String warning) {
            warnings.add(warning);
        }

        @Override
        public void annotate(String key, String value) {
            notes.put(key, value);
        }
    };

    private static ObjectNode namespace(String labels) {
        return Objects.json("{\"metadata\": {\"labels\": {" + labels + "}}}");
    }

    private static String label(String mode, String level) {
        return "\"" + PREFIX + mode + "\": \"" + level + "\"";
    }

    /** Writes, in a namespace with these labels; false when that is refused. */
    private boolean write(String labels, String group, String resource, ObjectNode object, @Nullable ObjectNode old) {
        PodSecuritySettings settings = new PodSecuritySettings(PodSecurityPolicy.PRIVILEGED, Set.of("root"),
                Set.of("kube-system"), Set.of("sandbox"));
        if (namespaces.storage().get("", "team", "") == null) {
            namespaces.create("", "team", namespace(labels).toString());
        }
        try (IndexedInformer<PodSecurityPolicy> followed = new IndexedInformer<>("namespaces", namespaces.storage(),
                (none, name) -> name,
                stored -> settings.policy(Objects.read(stored).path("metadata").path("labels")))) {
            followed.start();
            boolean ofCluster = resource.equals("namespaces");
            new PodSecurity(followed, known, settings, KubernetesVersion.LATEST)
                    .validate(new AdmissionPlugin.Attributes(
                            old == null ? AdmissionPlugin.Operation.CREATE : AdmissionPlugin.Operation.UPDATE,
                            new GroupVersionResource(group, "v1", resource), new GroupVersionKind(group, "v1", "Any"),
                            "",
                            ofCluster ? "" : "team", ofCluster ? "team" : "p",
                            new User("alice", "", List.of(), Map.of()),
                            object, old, false, remarks));
            return true;
        } catch (StatusException refused) {
            assertThat(refused).hasMessageContaining("violates PodSecurity \"");
            return false;
        }
    }

    private static ObjectNode pod(String spec, String image) {
        return Objects.json(POD.formatted("p", spec, image));
    }

    @Test
    void theAuditLogKnowsWhatWasDecided() {
        assertThat(write(label("enforce", "privileged") + "," + label("audit", "baseline"), "", "pods",
                pod(ROOT, "a"), null)).isTrue();
        assertThat(notes).containsOnly(Map.entry(PREFIX + "enforce-policy", "privileged:latest"),
                Map.entry(PREFIX + "audit-violations", "would violate PodSecurity " + VIOLATION));
        assertThat(warnings).isEmpty();
    }

    @Test
    void alsoOfWhatIsRefused() {
        assertThat(write(label("enforce", "baseline") + "," + label("audit", "baseline"), "", "pods", pod(ROOT, "a"),
                null)).isFalse();
        assertThat(notes).containsOnly(Map.entry(PREFIX + "enforce-policy", "baseline:latest"),
                Map.entry(PREFIX + "audit-violations", "would violate PodSecurity " + VIOLATION));
        assertThat(warnings).isEmpty();
    }

    @Test
    void aPodOfANamespaceWithoutLabelsMayBeAnything() {
        assertThat(write("", "", "pods", pod(ROOT, "a"), null)).isTrue();
        assertThat(notes).containsOnly(Map.entry(PREFIX + "enforce-policy", "privileged:latest"));
    }

    @Test
    void exemptionsAreNamed() {
        assertThat(
                write(label("enforce", "baseline"), "", "pods", pod("\"runtimeClassName\": \"sandbox\", " + ROOT, "a"),
                        null))
                .isTrue();
        assertThat(notes).containsOnly(Map.entry(PREFIX + "exempt", "runtimeClass"));
    }

    @Test
    void onlyAnotherImageIsLookedAtAgain() {
        String labels = label("enforce", "baseline");
        assertThat(write(labels, "", "pods", pod(ROOT, "a"), pod(ROOT, "a"))).isTrue();
        assertThat(notes).isEmpty();
        assertThat(write(labels, "", "pods", pod(ROOT, "b"), pod(ROOT, "a"))).isFalse();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', quoteCharacter = '`', value = {"\"enforce\": \"baseline\";baseline:latest",
            "\"enforce\": \"baseline\", \"enforce-version\": \"v1.30\";baseline:v1.30",
            "\"enforce\": \"baseline\", \"warn\": \"privileged\";``",
            "\"enforce\": \"baseline\", \"warn\": \"restricted\";restricted:latest",
            "\"enforce\": \"strict\";``"})
    void authorsOfTemplatesAreWarnedOfWhatIsEnforced(String labels, String warned) {
        ObjectNode deployment = Objects.json("{\"spec\": {\"template\": " + POD.formatted("", ROOT, "a") + "}}");
        assertThat(write(labels.replaceAll("\"([a-z-]+)\":", "\"" + PREFIX + "$1\":"), "apps", "deployments",
                deployment, null)).isTrue();
        assertThat(notes).isEmpty();
        if (warned.isEmpty()) {
            assertThat(warnings).isEmpty();
        } else {
            assertThat(warnings).singleElement().asString()
                    .startsWith("would violate PodSecurity \"" + warned + "\": ");
        }
    }

    @Test
    void aStricterNamespaceSaysWhichPodsItWouldRefuse() {
        for (String name : List.of("b", "a", "c")) {
            known.put("pods", "team", name, POD.formatted(name, ROOT, "a"));
        }
        known.put("pods", "team", "d", POD.formatted("d",
                "\"hostNetwork\": true, \"volumes\": [{\"name\": \"v\", \"hostPath\": {}}], ", "a"));
        known.put("pods", "team", "e", POD.formatted("e", "", "a"));
        write("", "", "namespaces", namespace(label("enforce", "baseline")), namespace(""));
        assertThat(warnings).containsExactly(
                "existing pods in namespace \"team\" violate the new PodSecurity enforce level \"baseline:latest\"",
                "a (and 2 other pods): host namespaces", "d: host namespaces, hostPath volumes");
        warnings.clear();
        write("", "", "namespaces", namespace(label("enforce", "baseline")), namespace(label("enforce", "restricted")));
        assertThat(warnings).isEmpty();
    }
}
