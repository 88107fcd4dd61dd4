package io.myriad.allinone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

final class ConfigurationCheckTest {
    private static final String SCHEDULING = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";
    private static final String KUBECONFIG = """
            {"apiVersion": "v1", "kind": "Config", "current-context": "c", "users": [{"name": "c", "user": {}}],
             "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
             "clusters": [{"name": "c", "cluster": {"server": "http://127.0.0.1:1"}}]}""";

    @TempDir
    private Path directory;

    @Test
    void namesServiceFileAndCause() throws Exception {
        refuses("scheduler", "--config", SCHEDULING + "profilez: []\n", "unknown field \"profilez\"");
        refuses("scheduler", "--config", SCHEDULING + "parallelism: -1\n", "parallelism: Invalid value: -1");
        refuses("hollow-nodes", "--behavior", "", "the file is empty");
        refuses("hollow-nodes", "--behavior", "kind: Behaviour\n", "found \"Behaviour\"");
        refuses("apiserver", "--encryption-provider-config", "kind: Encryption\n", "EncryptionConfiguration");
        assertThat(check("scheduler", "--config", SCHEDULING)).isEmpty();
    }

    @Test
    void startsNothing() throws Exception {
        Path data = directory.resolve("data");
        assertThat(ConfigurationCheck.problem(Arguments.parse("generation 1\n[store]\n--data-dir=" + data))).isEmpty();
        assertThat(data).doesNotExist();
        assertThat(ConfigurationCheck.problem(Arguments.parse("generation 1\n[store]\n--quota=1")))
                .hasValue("store: unknown flag: --quota");
    }

    private void refuses(String service, String flag, String text, String cause) throws Exception {
        assertThat(check(service, flag, text).orElseThrow()).startsWith(service + ": ")
                .contains(directory.resolve("file").toString(), cause).doesNotContain("\n");
    }

    private Optional<String> check(String service, String flag, String text) throws Exception {
        String required = service.equals("apiserver")
                ? "--etcd-servers=http://127.0.0.1:1\n--bind-address=127.0.0.1\n--cert-dir=" + directory
                : "--kubeconfig=" + Files.writeString(directory.resolve("kubeconfig"), KUBECONFIG);
        return ConfigurationCheck
                .problem(Arguments.parse("generation 1\n[" + service + "]\n" + required + "\n" + flag + "="
                        + Files.writeString(directory.resolve("file"), text)));
    }
}
