package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.ObjectLookup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Mutating admission runs before a name is generated, so its errors name the prefix. */
final class GeneratedNameErrorsTest {
    /** A cluster that has nothing but terminating namespaces. */
    private static final class Lookup implements ObjectLookup {
        @Override
        public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
            return null;
        }

        @Override
        public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
            return resource.resource().equals("namespaces")
                    ? Objects.json("{\"status\": {\"phase\": \"Terminating\"}}")
                    : null;
        }

        @Override
        public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
            return List.of();
        }
    }

    @ParameterizedTest
    @CsvSource({"'', rep-, rep-", "own, rep-, own", "'', '', Unknown"})
    void namesTheRejectedPod(String name, String prefix, String shown) {
        Lookup lookup = new Lookup();
        ObjectNode pod = Objects.json("{\"spec\": {\"priorityClassName\": \"a\", \"runtimeClassName\": \"b\"}}");
        pod.putObject("metadata").put("name", name).put("generateName", prefix);
        for (AdmissionPlugin plugin : List.of(new NamespaceLifecycle(lookup), new PriorityAdmission(lookup),
                new ServiceAccountAdmission(lookup, new Random(1)), new RuntimeClassAdmission(lookup))) {
            assertThatThrownBy(() -> plugin.admit(Objects.Write.create("pods", "", pod).attributes()))
                    .hasMessageContaining("pods \"" + shown + "\" is forbidden: ");
        }
    }
}
