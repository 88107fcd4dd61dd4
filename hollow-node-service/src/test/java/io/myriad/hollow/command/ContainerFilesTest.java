package io.myriad.hollow.command;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.TestContainer.Result;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.process.LogLine;
import io.myriad.interpreter.shell.tool.TarArchives;

import static io.myriad.hollow.command.PodInterpreterTest.container;
import static io.myriad.hollow.command.PodInterpreterTest.pod;
import static io.myriad.hollow.command.TestContainer.json;
import static org.assertj.core.api.Assertions.assertThat;

/** What exec sessions find in a container, and the commands with which clients copy files. */
class ContainerFilesTest {
    private static final byte[] NO_INPUT = {};

    private final TestContainer box = new TestContainer();

    @Test
    void sessionsSeeWhatTheCommandHasWrittenSoFar() throws Exception {
        TestContainer running = new TestContainer(pod("Always", container("init", "cp /config/CODE /data/", ""),
                container("c",
                        "echo a > /tmp/f; sleep 10; echo b >> /tmp/f; fetch >> /tmp/f; sleep 10; rm /tmp/f; sleep 99",
                        "")));

        assertThat(running.exec("cat /data/CODE /tmp/f; sleep 10; cat /tmp/f; sleep 10; ls /tmp").out())
                .isEqualTo("9a\na\nb\n");
    }

    @Test
    void containersShareVolumesOnly() throws Exception {
        TestContainer running = new TestContainer(
                pod("Always", container("c", "sleep 99", ""), container("d", "sleep 99", "")));
        running.exec("echo 1 > /data/f; echo 2 > /claim/f; echo 3 > /tmp/f");

        assertThat(running.exec("d", NO_INPUT, "cat /data/f /claim/f /tmp/f"))
                .isEqualTo(new Result(1, "1\n2\n", "cat: can't open '/tmp/f': No such file or directory\n"));
        assertThat(running.exec("echo 4 > /config/f").err())
                .isEqualTo("sh: can't create /config/f: Read-only file system\n");
    }

    @Test
    void aSubPathIsADirectoryOrFileOfItsVolume() throws Exception {
        TestContainer running = new TestContainer(pod("Always", container("init", "echo 1 > /data/f", ""),
                container("c", "sleep 99",
                        """
                                'volumeMounts': [{'name': 'data', 'mountPath': '/all'}, {'name': 'data', 'mountPath': '/one', 'subPath': 'f'},
                                 {'name': 'data', 'mountPath': '/part', 'subPathExpr': 'a/$(POD)'}],
                                'env': [{'name': 'POD', 'valueFrom': {'fieldRef': {'fieldPath': 'metadata.name'}}}]""")));

        assertThat(running.exec("echo 2 > /all/a/web-2/g; cat /one /part/g")).isEqualTo(new Result(0, "1\n2\n", ""));
    }

    @Test
    void copiesAndMovesTrees() throws Exception {
        assertThat(box
                .exec("cd /tmp; mkdir -p a/b c; echo 1 > a/b/f; cp -r a c; mv a/b/f g; cat c/a/b/f g; ls a/b; cp a d"))
                .isEqualTo(new Result(1, "1\n1\n", "cp: can't copy 'a': Is a directory\n"));
    }

    @Test
    void theCommandSeesWhatASessionWrites() throws Exception {
        TestContainer running = new TestContainer(
                pod("Never", container("c", "until cat /tmp/go; do sleep 2; done 2>/dev/null; exit 3", "")));
        assertThat(running.replay("c", 0).ending()).isEqualTo(Ending.NEVER);

        running.exec("sleep 7; echo now > /tmp/go");

        assertThat(running.replay("c", 0).log()).isEqualTo(new ContainerReplay.Result(new Ending.Exit(8_000, 3, ""),
                List.of(new LogLine(TestContainer.START.plusSeconds(8), "now"))));
    }

    @Test
    void aSessionsBackgroundJobWritesLater() throws Exception {
        assertThat(box.exec("(sleep 5; echo a > /tmp/f) & ls /tmp").out()).isEmpty();
        assertThat(box.exec("sleep 5; cat /tmp/f").out()).isEqualTo("a\n");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', textBlock = """
            grep web /etc/hosts; tail -1 /etc/hosts ~ 10.1.0.5\\tweb-2.all.shop.svc.cluster.local\\tweb-2\\n10.9.9.9\\ta\\tb
            cat /etc/resolv.conf ~ search shop.svc.cluster.local svc.cluster.local cluster.local\\nnameserver 10.0.0.1\\noptions ndots:5
            id; id -u; whoami 2>&1                  ~ uid=1000 gid=0(root) groups=0(root),7\\n1000\\nwhoami: unknown uid 1000
            echo $KUBERNETES_SERVICE_HOST $MY_DB_PORT ~ 10.0.0.1 tcp://10.0.0.1:443
            env | grep -c -e MY_DB_                 ~ 8
            env | grep ^H_; printenv KUBERNETES_PORT_443_TCP_PROTO ~ tcp
            IFS=. read a b c < /token/token; echo $a | base64 -d ~ {"alg":"none"}
            """)
    void hasWhatAKubeletProvides(String script, String expected) throws Exception {
        ObjectNode pod = pod("Always", container("c", "sleep 99",
                "'image': 'busybox', 'volumeMounts': [{'name': 't', 'mountPath': '/token'}]"));
        pod.withObject("/spec").setAll(
                json("""
                        {'subdomain': 'all', 'hostAliases': [{'ip': '10.9.9.9', 'hostnames': ['a', 'b']}],
                         'securityContext': {'runAsUser': 1000, 'fsGroup': 7},
                         'volumes': [{'name': 't', 'projected': {'sources': [{'serviceAccountToken': {'path': 'token'}}]}}]}"""));
        pod.set("status", json("{'podIPs': [{'ip': '10.1.0.5'}]}"));

        assertThat(new TestContainer(pod).exec(script).out().strip()).isEqualTo(expected.translateEscapes());
    }

    @Test
    void listsFilesAsBusyboxDoes() throws Exception {
        assertThat(box.exec("cd /tmp; mkdir d; echo hi > f; touch .h; ls -l; ls -F; ls -A").out()).isEqualTo("""
                total 8
                drwxr-xr-x    2 root     root          4096 Jan  2 03:04 d
                -rw-r--r--    1 root     root             3 Jan  2 03:04 f
                d/
                f
                .h
                d
                f
                """);
    }

    private static byte[] archive(String name, byte[] content) {
        return TarArchives.of(List.of(Map.entry(name, FileEntry.file(content, 0755, 0))));
    }

    /** The commands of kubectl, of the official Java client and of fabric8's. */
    @ParameterizedTest
    @ValueSource(strings = {"tar -xmf - -C /tmp", "tar --no-same-permissions --no-same-owner -xmf - -C /tmp/",
            "mkdir -p '/tmp/' && cat - > '/tmp/a.tar' && mkdir -p '/tmp'; tar -C '/tmp' -xmf '/tmp/a.tar'; e=$?; rm '/tmp/a.tar'; exit $e",
            "base64 | base64 -d | tar -xmf - -C /tmp",
            "mkdir /x; tar x -C /x; cd /x; tar cz - . 2>/dev/null | tar xzf - -C /tmp"})
    void clientsCopyFilesInAndOut(String upload) throws Exception {
        byte[] content = new byte[100_001];
        new Random(1).nextBytes(content);
        String name = "dir/" + "ü".repeat(90);

        assertThat(box.exec("c", archive(name, content), upload)).isEqualTo(new Result(0, "", ""));

        assertThat(box.exec("wc -c < /tmp/" + name + "; ls -F /tmp /tmp/dir").out())
                .isEqualTo("100001\n/tmp:\ndir/\n\n/tmp/dir:\n" + "ü".repeat(90) + "*\n");
        String encoded = box.exec("cat /tmp/" + name + " | base64").out();
        assertThat(encoded).isEqualTo(Base64.getMimeEncoder(76, new byte[]{'\n'}).encodeToString(content) + "\n");
    }

    @Test
    void kubectlResumesADownload() throws Exception {
        box.exec("seq 1000 > /tmp/f");
        ByteArrayOutputStream rest = new ByteArrayOutputStream();

        box.exec("c", new Budget(1_000_000), NO_INPUT, rest, OutputStream.nullOutputStream(),
                "tar cf - '/tmp/f' | tail -c+513");

        assertThat(rest.toString(StandardCharsets.UTF_8)).startsWith("1\n2\n").hasSize(4_096 + 1_024);
    }

    @Test
    void aBadArchiveIsAnErrorAndCannotLeaveItsDirectory() throws Exception {
        byte[] archive = archive("../../etc/f", new byte[600]);

        assertThat(box.exec("c", archive, "tar x -C /tmp; ls /tmp/etc").out()).isEqualTo("f\n");
        assertThat(box.exec("c", Arrays.copyOf(archive, 700), "tar x"))
                .isEqualTo(new Result(1, "", "tar: short read\n"));
        assertThat(box.exec("c", archive, "tar xz").err()).isEqualTo("tar: corrupted data\n");
        assertThat(box.exec("c", archive, "tar x -C /none").err()).contains("can't change directory to '/none'");
        archive[0] = 'x';
        assertThat(box.exec("c", archive, "tar x").err()).isEqualTo("tar: invalid tar header checksum\n");
    }
}
