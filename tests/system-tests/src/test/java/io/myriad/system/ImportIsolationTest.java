package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Records every address that a copy connects or sends to, in a network namespace from which none can be reached. */
@Tag("imports")
class ImportIsolationTest {
    private static final Pattern ADDRESS = Pattern.compile("port=htons\\((\\d+)\\)[^\"]*\"(?:::ffff:)?([^\"]+)\"");

    @TempDir
    Path home;

    @Test
    void aCopyConnectsOnlyToItself() throws Exception {
        Program shell = new Program(Path.of("env"), home, MyriadCommand.TRAINING).within(TestCluster.PATIENCE)
                .with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("KUBECONFIG", home.resolve("kubeconfig").toString());
        assumeTrue(shell.call("unshare", "--net", "strace", "ip", "link").exitCode() == 0,
                "it needs root, strace and iproute2");
        new MyriadCommand(home).run("build");

        String statuses = shell.run("unshare", "--net", "strace", "--follow-forks", "--seccomp-bpf", "--output=calls",
                "--trace=connect,sendto,sendmsg,sendmmsg", "--signal=none", "bash", ImportTest.resource("use-copy.sh"),
                MyriadCommand.checkout().resolve("myriad").toString(), ImportTest.resource("production.yaml"));

        assertThat(statuses).contains("200 /api/v1/namespaces/shop/pods/web-abc-1/log",
                "200 /apis/example.com/v1/queues",
                "201 /apis/admissionregistration", "404 /apis/legacy.example.com/v1");
        assertThat(ADDRESS.matcher(Files.readString(home.resolve("calls"))).results()
                .map(call -> call.group(2) + ":" + call.group(1)).distinct()).isNotEmpty()
                .allMatch(address -> address.startsWith("127.0.0.1:") && !address.endsWith(":53"));
    }
}
