package io.myriad.whatif;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;
import io.myriad.terminal.Terminal;
import io.myriad.whatif.launch.WhatIfRequest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Answers questions on full copies, whose services run in this process. */
abstract class FullCopies {
    private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    static final Progress SILENT = new Progress(new Terminal(NOWHERE, NOWHERE, false, false));

    @TempDir
    Path home;

    /** Answers flags of the form {@code name=value}. The value of {@code apply} is the text of a file. */
    JsonNode ask(Fixture cluster, String... flags) throws Exception {
        Function<String, List<String>> all = name -> Stream.of(flags).filter(flag -> flag.startsWith(name + "="))
                .map(flag -> flag.substring(name.length() + 1)).toList();
        BinaryOperator<String> one = (name, standard) -> all.apply(name).stream().findFirst().orElse(standard);
        Path directory = Files.createTempDirectory(home, "run");
        Path apply = Files.writeString(directory.resolve("new.yaml"), String.join("\n---\n", all.apply("apply")));
        WhatIfRequest request = new WhatIfRequest(
                List.of(Files.writeString(directory.resolve("dump.json"), cluster.text()).toString()),
                all.apply("lose"), all.apply("remove"), all.apply("drain"),
                all.apply("add").stream().collect(Collectors.toMap(pool -> pool, pool -> 1, Integer::sum)),
                all.apply("apply").isEmpty() ? List.of() : List.of(apply.toString()),
                new WhatIfRequest.Upgrade(all.apply("upgrade"), one.apply("surge", "1"),
                        one.apply("max-unavailable", "0"),
                        one.apply("surge-zone", ""), one.apply("replace-with", "")),
                one.apply("lose-each", ""), one.apply("pools", ""), "", List.of(), all.apply("assume"), false, 120_000,
                true, "",
                "");
        try (Question question = new Question(request, cluster(directory), SILENT)) {
            return JsonMapper.shared().readTree(question.answer().output());
        }
    }

    /** Creates the directory of a cluster without nodes. */
    static Cluster cluster(Path directory) throws IOException {
        return Clusters.of(Map.of("MYRIAD_HOME", directory.toString()))
                .create(ClusterSettings.resolve(Map.of(Setting.NODES, "0"), Map.of(), Optional.empty()),
                        directory.resolve("kubeconfig"), new Random())
                .cluster();
    }

    static void assertSafe(JsonNode findings) {
        assertThat(findings.path("verdict").asString()).as(findings.toPrettyString()).isEqualTo("safe");
    }

    static void assertProblems(JsonNode findings, String... problems) {
        assertThat(findings.path("problems").valueStream()
                .map(one -> one.path("state").asString() + " " + one.at("/object/name").asString()))
                .as(findings.toPrettyString()).containsExactlyInAnyOrder(problems);
        assertThat(findings.path("verdict").asString()).isEqualTo("problems");
    }

    static String cause(JsonNode findings) {
        return findings.at("/pending/0/cause").asString();
    }

    static String web(int replicas, int cpus, String spec) {
        return Fixture.manifest("Deployment", "web", replicas, Fixture.template("web", cpus, spec))
                .replace(", uid: Deployment-web", "");
    }
}
