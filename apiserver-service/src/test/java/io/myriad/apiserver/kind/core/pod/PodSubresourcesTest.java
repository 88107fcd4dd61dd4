package io.myriad.apiserver.kind.core.pod;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Strategy;

/**
 * Pods that were sent to a subresource, what was stored before, and the fields at which the real server finds errors. What
 * it refuses may also be left as it was: the real one does that before it looks for errors.
 */
class PodSubresourcesTest {
    private static final PodStrategy PODS = new PodStrategy(InstantSource.system(), Features.LATEST);

    private interface Prepare {
        void apply(ObjectNode pod, ObjectNode old);
    }

    private interface Validate {
        List<FieldError> apply(ObjectNode pod, ObjectNode old);
    }

    private static void compare(String table, Prepare prepare, Validate validate) throws IOException {
        SoftAssertions verdicts = new SoftAssertions();
        int line = 0;
        for (String text : lines(table)) {
            line++;
            JsonNode known = JsonMapper.shared().readTree(text);
            ObjectNode old = (ObjectNode) known.path("old");
            ObjectNode pod = (ObjectNode) known.path("new");
            ObjectNode before = old.deepCopy();
            prepare.apply(pod, old);
            TreeSet<String> expected = new TreeSet<>();
            known.path("errors").forEach(field -> expected.add(field.stringValue()));
            TreeSet<String> found = new TreeSet<>();
            List<FieldError> errors = validate.apply(pod, old);
            errors.forEach(error -> found.add(error.field()));
            boolean asBefore = pod.path("spec").equals(old.path("spec"))
                    && pod.path("status").equals(old.path("status"));
            if (!found.isEmpty() || !asBefore) {
                verdicts.assertThat(found).as("%s line %d: %s", table, line, errors).containsAll(expected);
                verdicts.assertThat(found.isEmpty()).as("%s line %d: %s", table, line, errors)
                        .isEqualTo(expected.isEmpty());
            }
            verdicts.assertThat(old).as("%s line %d, the stored pod", table, line).isEqualTo(before);
        }
        verdicts.assertThat(line).isPositive();
        verdicts.assertAll();
    }

    private static List<String> lines(String table) throws IOException {
        List<String> lines = new ArrayList<>();
        InputStream in = PodSubresourcesTest.class.getResourceAsStream("/access/" + table + ".jsonl");
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            reader.lines().forEach(lines::add);
        }
        return lines;
    }

    @Test
    void resize() throws IOException {
        // These pods have no defaults, from which their own resources would be completed.
        compare("pod-resize", (pod, old) -> PodResize.keepOthers(pod, old, Features.LATEST),
                (pod, old) -> PodResize.validate(pod, old, Features.LATEST));
    }

    @Test
    void ephemeralContainers() throws IOException {
        compare("ephemeral-containers", EphemeralContainers::prepare,
                (pod, old) -> EphemeralContainers.validate(pod, old, Features.LATEST));
    }

    @Test
    void status() throws IOException {
        // These pods are as if they had been prepared.
        compare("pod-status", (pod, old) -> {},
                (pod, old) -> PODS.validateUpdate(Strategy.Target.STATUS, pod, old));
    }
}
