package io.myriad.hollow;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.version.Features;
import io.myriad.flags.InvalidFlagException;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.testing.PinnedFlags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class HollowNodeOptionsTest {
    @Test
    void flagsMeanWhatTheyAlwaysMeant() throws IOException {
        PinnedFlags.verify(HollowNodeOptionsTest.class, TestOptions::parse);
    }

    @Test
    void takesBothWaysToWriteAFlag() {
        HollowNodeOptions options = TestOptions.parse("--kubeconfig", "/k", "--nodes=3", "--cpu=500m",
                "--memory", "1Gi", "--pods=20", "--servers=https://a:1", "--pod-start-delay=2s",
                "--node-name-prefix=x-");
        assertThat(options.api().kubeconfig()).isEqualTo(Path.of("/k"));
        assertThat(options.pools().nodes()).isEqualTo(3);
        assertThat(options.api().servers()).containsExactly(URI.create("https://a:1"));
        assertThat(options.profile())
                .isEqualTo(
                        new NodeProfile("x-", 500, 1L << 30, 20, 40, 300_000, 2_000, 100, false, "127.0.0.1", 10250,
                                List.of(), false, Features.LATEST));
    }

    @Test
    void readsPoolsAndChecksThatTheirPodsHaveAddresses(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("pools.yaml"), """
                apiVersion: config.myriad.io/v1alpha1
                kind: NodePools
                pools: [{name: large, count: 3, resources: {pods: 250}}]
                """);

        assertThat(TestOptions.parse("--pools=" + file, "--nodes=2", "--cluster-cidr=10.0.0.0/21").pools().nodes())
                .isEqualTo(5);
        assertThat(TestOptions.parse("--pools=").pools().nodes()).as("as Compose passes it").isEqualTo(10);
        assertThatThrownBy(() -> TestOptions.parse("--pools=" + file, "--nodes=3", "--cluster-cidr=10.0.0.0/21"))
                .hasMessageStartingWith("count of pool 'large': the cluster CIDR has room for 2 of its 3 nodes");
        assertThatThrownBy(() -> TestOptions.parse("--pools=" + file, "--node-name-prefix=large-"))
                .hasMessageStartingWith("--pools: " + file + ":3: pools[0].namePattern: the node name 'large-0'");
    }

    /** As Windows' editors and PowerShell save it. */
    @Test
    void readsAFileOfRulesAsPeopleSaveIt(@TempDir Path directory) throws IOException {
        String text = "apiVersion: config.myriad.io/v1alpha1\r\nkind: Behavior\r\nrules:\r\n- behavior: {fail: %s}\r\n";
        Path file = directory.resolve("behavior.yaml");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.writeString(file, "\uFEFF" + text.formatted("oom"), charset);
            TestOptions.parse("--behavior", file.toString());
        }
        Files.writeString(file, "# d\u00e9j\u00e0 vu\n" + text.formatted("oom"), StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString()))
                .hasMessage("--behavior: " + file + ":1: is not UTF-8 text: save the file as UTF-8");
        Files.writeString(file, "");
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString()))
                .hasMessage("--behavior: " + file + ": the file is empty");
        Files.writeString(file, text.formatted("boom"));
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString()))
                .isInstanceOf(InvalidFlagException.class)
                .hasMessageStartingWith("--behavior: " + file + ": rules[0].behavior.fail: \"boom\" is none of");
    }

    @Test
    void storedRulesLoadWithAWarningWhereTheyMatchNothing() throws URISyntaxException {
        Path file = Path.of(HollowNodeOptionsTest.class.getResource("released-behavior.yaml").toURI());
        assertThat(TestOptions.parse("--behavior", file.toString()).behavior().rules().warnings())
                .map(warning -> warning.substring(0, warning.indexOf(':')))
                .containsExactly("rules[1].namespaces", "rules[2].ownerKinds");
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString(), "--strict-behavior"))
                .hasMessageStartingWith("--behavior: " + file + ": rules[1].namespaces: \"Shop\" matches no pod: ");
    }

    @Test
    void aFileMayHaveStagesInPlaceOfRules(@TempDir Path directory) throws IOException {
        String stage = "apiVersion: kwok.x-k8s.io/v1alpha1\nkind: Stage\nmetadata: {name: a}\nspec: {resourceRef: {kind: %s}}\n";
        String rules = "---\napiVersion: config.myriad.io/v1alpha1\nkind: Behavior\nrules: []\n";
        Path file = Files.writeString(directory.resolve("a.yaml"), stage.formatted("Node") + rules);
        HollowNodeOptions options = TestOptions.parse("--behavior", file.toString());
        assertThat(options.behavior().stages("Node")).hasSize(1);
        assertThat(options.behavior().stages("Pod")).isEmpty();

        Files.writeString(file, stage.formatted("Pod") + rules);
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString()))
                .hasMessageEndingWith("rules have no effect beside stages for pods");
        Files.writeString(file, "apiVersion: v1\nkind: Pod\n");
        assertThatThrownBy(() -> TestOptions.parse("--behavior", file.toString()))
                .hasMessageEndingWith("found \"Pod\" of \"v1\"");
    }

    @ParameterizedTest
    @CsvSource({"--nonsense=1,--nonsense", "--nodes=-1,--nodes", "--nodes=x,--nodes", "--nodes=600000,--nodes",
            "--cpu=much,--cpu", "--memory=0,--memory", "--pods=0,--pods", "--pod-start-delay=soon,--pod-start-delay",
            "--servers=ftp://a,--servers", "--tls-cert-file=a,--tls-private-key-file", "--behavior=/none,--behavior",
            "--pools=/none,--pools", "--kubemark,requires --cluster-signing-cert-file",
            "--cluster-signing-key-file=k,must be given together",
            "--cluster-cidr=10.0.0.0,--cluster-cidr", "'--cluster-cidr=10.0.0.0/8,11.0.0.0/8',each IP family",
            "--cluster-cidr=10.0.0.0/22,room for 4 nodes"})
    void namesTheFlagThatIsWrong(String flag, String named) {
        assertThatThrownBy(() -> TestOptions.parse(flag))
                .isInstanceOf(InvalidFlagException.class).hasMessageContaining(named)
                .message().doesNotContain("\n");
    }
}
