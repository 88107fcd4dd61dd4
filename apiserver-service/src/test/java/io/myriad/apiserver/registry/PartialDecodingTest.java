package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.patch.MergePatch;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.core.pod.PodStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.subresource.PodBinding;
import io.myriad.apiserver.storage.CachedObject;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Seeded writes store the same bytes, or fail alike, with lazy trees and shared templates as without them. */
class PartialDecodingTest {
    private static final String POD = """
            {'apiVersion':'v1','kind':'Pod','metadata':{'generateName':'web-','labels':{'app':'web'},
             'ownerReferences':[{'apiVersion':'apps/v1','kind':'ReplicaSet','name':'web','uid':'u','controller':true}]},
             'spec':{'containers':[{'name':'c','image':'IMAGE','ports':[{'containerPort':80}],
              'resources':{'requests':{'cpu':'0.1'}},'volumeMounts':[{'name':'v','mountPath':'/v'}]}],
              'volumes':[{'name':'v','emptyDir':{}},{'name':'kube-api-access-2','emptyDir':{}}]}}""";
    /** Each # becomes a random digit. */
    private static final List<String> PATCHES = List.of("{}", "{'metadata':{'labels':{'l#':'#'}}}",
            "{'metadata':{'labels':{'l#':null},'annotations':{'a#':'<#>'}}}", "{'metadata':{'finalizers':['a.io/f#']}}",
            "{'metadata':{'finalizers':null}}", "{'metadata':{'managedFields':[{}]}}",
            "{'metadata':{'labels':{'!':''}}}",
            "{'spec':{'containers':[{'name':'c','image':'web:#'}]}}", "{'spec':{'activeDeadlineSeconds':#}}",
            "{'spec':{'tolerations':[{'key':'k#','operator':'Exists'}]}}", "{'spec':{'hostname':'h#'}}",
            "{'status':{'phase':'Running','podIP':'10.0.0.#','startTime':'2026-01-01T01:00:0#+01:00'}}",
            "{'status':{'conditions':[{'type':'T#','status':'S#','lastProbeTime':null,'observedGeneration':#}]}}",
            "{'status':{'conditions':[{'type':'T#','$patch':'delete'}]}}", "{'status':{'conditions':[],'message':''}}",
            "{'status':{'containerStatuses':[{'name':'c','restartCount':#,'state':{'running':{}}}]}}",
            "{'status':{'allocatedResources':{'cpu':'0.#'},'unknown':#}}", "{'status':{'phase':#}}", "{'status':null}");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private final class Server {
        private final Random random;
        private final boolean general;
        private final AdmissionChain admission = new AdmissionChain(List.of(new AdmissionPlugin() {
            @Override
            public String name() {
                return "token";
            }

            @Override
            public void admit(Attributes write) {
                if (write.operation() == Operation.CREATE && write.subresource().isEmpty()) {
                    String volume = "kube-api-access-" + "012_".charAt(random.nextInt(4));
                    write.object().withArray("/spec/volumes").addObject().put("name", volume).putObject("emptyDir");
                    write.object().withArray("/spec/containers/0/volumeMounts").addObject().put("mountPath", "/token")
                            .put("name", random.nextInt(4) == 0 ? "kube-api-access-0" : volume);
                }
            }
        }));
        private final RegistryInMemory memory = new RegistryInMemory(Set.of("pods"), admission, () -> now);
        private String name = "none";

        Server(long seed, boolean general) {
            this.random = new Random(seed);
            this.general = general;
        }

        /** Makes a random write. The general path has no cached templates, since its registry and strategy are new. */
        String step() {
            ServedResource served = memory.resource("", "v1", "pods");
            ServedResource pods = general
                    ? new ServedResource(served.resource(), new PodStrategy(() -> now, Features.LATEST),
                            served.storage(), served.form().withoutLazyDecoding(), null)
                    : served;
            try {
                write(general ? memory.registry.withHooks(Map.of()) : memory.registry, pods, "m" + random.nextInt(2));
            } catch (StatusException e) {
                return "failed: " + e.status();
            }
            CachedObject stored = pods.storage().get("default", name, "");
            return stored == null ? "deleted" : new String(stored.bytes(), StandardCharsets.ISO_8859_1);
        }

        private void write(Registry registry, ServedResource pods, String manager) {
            Strategy.Target target = random.nextBoolean() ? Strategy.Target.STATUS : Strategy.Target.MAIN;
            WriteRequest request = RegistryInMemory.request(name, target == Strategy.Target.STATUS ? "status" : "",
                    manager);
            byte[] patch = json(PATCHES.get(random.nextInt(PATCHES.size())));
            switch (random.nextInt(20)) {
                case 0, 1, 2 -> name = ((Result.Stored) registry.create(pods, RegistryInMemory.body(pods, json(
                        POD.replace("IMAGE",
                                List.of("web", "web", "web", "web:#", "").get(random.nextInt(5))))),
                        RegistryInMemory.request("", "", manager))).object().name();
                case 3 -> new PodBinding(registry).bind(pods, JsonReader
                        .read(json("{'metadata':{'name':'" + name + "'},'target':{'name':'n#'}}"), null).object(),
                        request);
                case 4, 5 -> {
                    ObjectNode pod = pods.form()
                            .decode(((Result.Stored) registry.get(pods, "default", name, "")).object());
                    registry.update(pods, target,
                            pods.read(JsonWriter.write(MergePatch.apply(pod, JsonReader.read(patch, null).object())))
                                    .object(),
                            request);
                }
                case 6 ->
                    registry.patch(pods, target, PatchType.APPLY,
                            json("{'apiVersion':'v1','kind':'Pod','metadata':{'name':'" + name
                                    + "','labels':{'l#':'#'}},'status':{'reason':'#'}}"),
                            random.nextBoolean(), request);
                case 7 -> registry.patch(pods, target, PatchType.JSON,
                        json("[{'op':'remove','path':'/status/conditions/#'}]"), false, request);
                case 8, 9, 10 -> registry.patch(pods, target, PatchType.MERGE, patch, false, request);
                default -> registry.patch(pods, target, PatchType.STRATEGIC, patch, false, request);
            }
        }

        private byte[] json(String text) {
            return Pattern.compile("#").matcher(text.replace('\'', '"'))
                    .replaceAll(_ -> Integer.toString(random.nextInt(3))).getBytes(UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    @Tag("long")
    void writesStoreTheBytesOfTheGeneralPathWithMoreSeeds(long seed) {
        writesStoreTheBytesOfTheGeneralPath(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 1)
    void writesStoreTheBytesOfTheGeneralPath(long seed) {
        Server partial = new Server(seed, false);
        Server general = new Server(seed, true);
        int failures = 0;
        for (int step = 0; step < 2_000; step++) {
            now = now.plusMillis(step % 200 < 100 ? 10 : 700);
            String expected = general.step();
            assertThat(partial.step()).as("step %d", step).isEqualTo(expected);
            failures += expected.startsWith("failed") ? 1 : 0;
        }
        assertThat(failures).isBetween(100, 1_000);
    }
}
