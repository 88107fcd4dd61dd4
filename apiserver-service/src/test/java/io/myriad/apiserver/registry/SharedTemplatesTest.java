package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.subresource.PodBinding;

import static io.myriad.apiserver.registry.RegistryInMemory.request;
import static org.assertj.core.api.Assertions.assertThat;

/** Production-sized pods with default admission get the same bytes and warnings with and without sharing. */
class SharedTemplatesTest {
    /** Each replaces the first occurrence of a text in a pod. */
    private static final List<List<String>> VARIANTS = List.of(List.of("", ""), List.of("SETTING_1", "SETTING_0"),
            List.of("'restartPolicy'", "'unknown':1,'restartPolicy'"), List.of("Always", "Sometimes"),
            List.of("'restartPolicy'", "'hostname':'','tolerations':[],'nodeSelector':{},'restartPolicy'"),
            List.of("'SETTING_0'", "'kube-api-access-bcdfg'"), List.of("'100m'", "'0.1'"),
            List.of("'emptyDir':{}}", "'emptyDir':{}},{'name':'kube-api-access-own'}"),
            List.of("example.com/checksum-0", "scheduler.alpha.kubernetes.io/critical-pod"),
            List.of("'generateName'", "'uid':'mine','namespace':'default','generateName'"),
            List.of("'generateName'", "'managedFields':[{'manager':'old','operation':'Update','apiVersion':'v1',"
                    + "'time':'2020-01-01T00:00:00Z','fieldsType':'FieldsV1','fieldsV1':{'f:a':{}}}],'generateName'"));

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final RegistryInMemory shared = RegistryInMemory.withDefaultAdmission(() -> now);
    private final RegistryInMemory general = RegistryInMemory.withDefaultAdmission(() -> now);

    @AfterEach
    void close() {
        shared.close();
        general.close();
    }

    @Test
    void aRolloutStoresTheBytesOfTheGeneralPath() {
        Random random = new Random(1);
        int failures = 0;
        for (int step = 0; step < 150; step++) {
            now = now.plusMillis(random.nextInt(900));
            int app = random.nextInt(VARIANTS.size());
            String pod = new String(ProductionLoad.pod("app-" + app / 2), StandardCharsets.UTF_8).replace('"', '\'');
            List<String> variant = VARIANTS.get(app);
            byte[] body = ProductionLoad.json(pod.replaceFirst(Pattern.quote(variant.get(0)), variant.get(1)));
            ServedResource pods = general.resource("", "v1", "pods");
            // A new registry and strategy have cached nothing, and managed fields are cached only if encoded.
            List<String> expected = rollOut(general.registry.withHooks(Map.of()),
                    new ServedResource(pods.resource(), new PodStrategy(() -> now, Features.LATEST), pods.storage(),
                            pods.form().withoutLazyDecoding(), null),
                    body, step);
            assertThat(rollOut(shared.registry, shared.resource("", "v1", "pods"), body, step)).as("step %d", step)
                    .isEqualTo(expected);
            failures += expected.getLast().startsWith("failed") ? 1 : 0;
        }
        assertThat(failures).isBetween(1, 40);
    }

    private static List<String> rollOut(Registry registry, ServedResource pods, byte[] body, int step) {
        List<String> results = new ArrayList<>();
        try {
            Result.Stored created = (Result.Stored) registry.create(pods, RegistryInMemory.body(pods, body),
                    request("", "", "controller-" + step / 100).withWarnings(results::add));
            String name = created.object().name();
            results.add(text(created));
            new PodBinding(registry).bind(pods, JsonReader.read(ProductionLoad.binding(name, step), null).object(),
                    request(name, "binding", "scheduler"));
            for (int patch = 0; patch < 3; patch++) {
                results.add(text(registry.patch(pods, Strategy.Target.STATUS, PatchType.STRATEGIC,
                        ProductionLoad.status(step, patch % 2 == 1), false,
                        request(name, "status", step % 5 == patch ? "other" : "kubelet"))));
            }
        } catch (StatusException e) {
            results.add("failed: " + e.status());
        }
        return results;
    }

    private static String text(Result result) {
        return new String(((Result.Stored) result).object().bytes(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void aTemplateIsDecodedOnceAlthoughEarlierOnesHaveFilledTheCache() {
        for (int app = 0; app < 250; app++) {
            create("old-" + app, false);
        }
        int decoded = 0;
        for (int pod = 0; pod < 150; pod++) {
            now = now.plusSeconds(1);
            decoded += create("new-" + pod % 50, false);
        }
        assertThat(decoded).isEqualTo(50);
        assertThat(create("new-0", true)).as("for auditing").isOne();
    }

    /** Returns how often the body was decoded. */
    private int create(String app, boolean audited) {
        ServedResource pods = shared.resource("", "v1", "pods");
        byte[] json = ProductionLoad.pod(app);
        AtomicInteger decoded = new AtomicInteger();
        shared.registry.create(pods, new RequestBody(json, "application/json", audited, _ -> {
            decoded.incrementAndGet();
            return pods.read(json).object();
        }), request("", "", "controller"));
        return decoded.get();
    }
}
