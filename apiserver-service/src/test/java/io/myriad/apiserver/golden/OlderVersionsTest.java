package io.myriad.apiserver.golden;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.config.RealApiServer;
import io.myriad.apiserver.config.RecordedCase;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A server that emulates an older version differs from the latest as that version's kube-apiserver does. */
class OlderVersionsTest {
    private static final List<String> FILES = List.of("defaulting", "validation", "updates", "rules", "patch", "apply",
            "custom", "semantics", "requests", "versioned");
    private static Set<String> latest;

    /** Returns all older versions, or the one in {@code -Dmyriad.emulated}. */
    static List<KubernetesVersion> versions() {
        return KubernetesVersion.SUPPORTED.subList(0, KubernetesVersion.SUPPORTED.size() - 1).stream()
                .filter(version -> System.getProperty("myriad.emulated", "").isEmpty()
                        || System.getProperty("myriad.emulated").equals(version.toString()))
                .toList();
    }

    @BeforeAll
    static void readLatest() throws Exception {
        try (GoldenServer server = GoldenServer.start()) {
            latest = surface(server);
        }
    }

    private static GoldenServer start(KubernetesVersion version) throws Exception {
        return GoldenServer.start("10.0.0.0/16", "--emulated-version=" + version);
    }

    private static Set<String> surface(GoldenServer server) throws Exception {
        return ApiSurface.of(
                path -> new String(server.client().send("GET", path, Map.of(), null).body(), StandardCharsets.UTF_8));
    }

    private static List<String> recording(KubernetesVersion version, String extension) throws IOException {
        return RecordedCase.resource(OlderVersionsTest.class, "/golden/versions/" + version + extension).lines()
                .toList();
    }

    /** Returns the cases with the answers of a version: those that differ from the latest's, or the others. */
    private static List<JsonNode> cases(KubernetesVersion version, boolean differing) throws IOException {
        Map<String, JsonNode> answers = recording(version, ".jsonl").stream().map(JsonMapper.shared()::readTree)
                .collect(Collectors.toMap(row -> row.path("file").stringValue() + " " + row.path("name").stringValue(),
                        row -> row.path("answers")));
        List<JsonNode> cases = new ArrayList<>();
        for (String file : FILES) {
            Set<String> accepted = new HashSet<>(GoldenReplayTest.listed(file).keySet());
            accepted.addAll(GoldenReplayTest.listed(version + "/" + file).keySet());
            for (JsonNode definition : GoldenReplayTest.cases(file)) {
                String name = definition.path("name").stringValue();
                JsonNode own = answers.getOrDefault(file + " " + name, MissingNode.getInstance());
                own.forEachEntry((index, answer) -> replaceAnswer(
                        definition.path("steps").path(Integer.parseInt(index)).asObject(), answer));
                if (own.isObject() == differing && !accepted.contains(name)) {
                    cases.add(definition.asObject().put("ignoreCauses", true));
                }
            }
        }
        return cases;
    }

    private static void replaceAnswer(ObjectNode step, JsonNode answer) {
        if (!step.path("expect").path("code").equals(answer.path("code"))) {
            step.remove("poll"); // The awaited response never comes in this version.
        }
        step.set("expect", answer);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void differsFromTheLatestAsRecorded(KubernetesVersion version) throws Exception {
        try (GoldenServer server = start(version)) {
            Set<String> surface = ApiSurface.withoutIneffectiveGates(ApiSurface.difference(surface(server), latest));
            String unexpected = String.join("\n",
                    ApiSurface.difference(surface, ApiSurface.withoutIneffectiveGates(recording(version, ".txt"))));

            assertThat(server.differences(cases(version, true)) + unexpected).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    @Tag("long")
    void answersTheOtherCasesAsTheLatest(KubernetesVersion version) throws Exception {
        try (GoldenServer server = start(version)) {
            assertThat(server.differences(cases(version, false))).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    @Tag("peers")
    void theRecordedSurfaceIsThatOfKubeApiserver(KubernetesVersion version, @TempDir Path older, @TempDir Path newest)
            throws Exception {
        List<String> difference = ApiSurface.difference(realSurface(version, older),
                realSurface(KubernetesVersion.LATEST, newest));

        Path file = Files.write(Files.createDirectories(Path.of("target")).resolve(version + ".txt"), difference);
        assertThat(difference).as("%s, to be copied over the resource", file).isEqualTo(recording(version, ".txt"));
    }

    private static Set<String> realSurface(KubernetesVersion version, Path directory) throws Exception {
        try (RealApiServer real = new RealApiServer(directory, version)) {
            real.start("--authorization-mode=Node,RBAC", "--token-auth-file="
                    + Files.writeString(directory.resolve("tokens.csv"), "admin,admin,1,system:masters\n"));
            ApiSurface.Reader reader = path -> real.client().send(HttpRequest.newBuilder(real.url().resolve(path))
                    .header("Authorization", "Bearer admin").build(), HttpResponse.BodyHandlers.ofString()).body();
            Await.until("kube-apiserver is ready", Duration.ofMinutes(2), () -> reader.get("/readyz").equals("ok"));
            return ApiSurface.of(reader);
        }
    }
}
