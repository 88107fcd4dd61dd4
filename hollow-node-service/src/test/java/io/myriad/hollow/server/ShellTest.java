package io.myriad.hollow.server;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.Shell;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.ProgramTime;

import static org.assertj.core.api.Assertions.assertThat;

class ShellTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final JsonNode POD = JsonMapper.shared().readTree("""
            {"metadata": {"name": "web-1", "namespace": "default", "labels": {"app": "web"}},
             "spec": {"nodeName": "node-1",
              "volumes": [{"name": "config", "configMap": {"name": "settings"}},
               {"name": "keys", "secret": {"secretName": "password", "items": [{"key": "p", "path": "x/p"}]}},
               {"name": "about", "projected": {"sources": [{"downwardAPI": {"items": [
                {"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]}}]}},
               {"name": "tmp", "emptyDir": {}}],
              "containers": [{"name": "c", "resources": {"limits": {"cpu": "1500m"}},
               "envFrom": [{"prefix": "S_", "configMapRef": {"name": "settings"}}],
               "env": [{"name": "A", "value": "a"}, {"name": "B", "value": "$(A)-$(C)-$$(A)"},
                {"name": "P", "valueFrom": {"secretKeyRef": {"name": "password", "key": "p"}}},
                {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}},
                {"name": "APP", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['app']"}}},
                {"name": "CPU", "valueFrom": {"resourceFieldRef": {"resource": "limits.cpu"}}}],
               "volumeMounts": [{"name": "config", "mountPath": "/etc/config"}, {"name": "keys", "mountPath": "/keys/"},
                {"name": "config", "mountPath": "/one.conf", "subPath": "b.conf"},
                {"name": "about", "mountPath": "/about"}, {"name": "tmp", "mountPath": "/tmp"}]}]}}""");
    static final PodReader OBJECTS = new PodReader() {
        @Override
        public ObjectNode node(String name) {
            return null;
        }

        @Override
        public @Nullable ObjectNode pod(String namespace, String name) {
            return null;
        }

        @Override
        public List<ObjectNode> pods(String node) {
            return List.of();
        }

        @Override
        public ObjectNode configMap(String namespace, String name) {
            return (ObjectNode) JsonMapper.shared()
                    .readTree("{\"data\": {\"a\": \"1\", \"b.conf\": \"x=1\\n\"}, \"binaryData\": {\"z\": \"AAE=\"}}");
        }

        @Override
        public ObjectNode secret(String namespace, String name) {
            return (ObjectNode) JsonMapper.shared().readTree("{\"data\": {\"p\": \"c2VjcmV0\"}}");
        }
    };

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String input, String... command) throws Exception {
        Budget budget = new Budget(Shell.SESSION_WORK_MAX);
        ContainerReplay container = new ContainerReplay(
                new ContainerReplay.Run(POD, "c", 0, NOW, volume -> new Volume(bytes -> true)), OBJECTS, () -> {},
                bytes -> true);
        return new Shell(container, ProgramTime.of(() -> NOW, new OwnSlot()), budget,
                new Shell.Streams(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), out, err, false))
                .exec(List.of(command), () -> {});
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', value = {"echo a  b ~ a b", "echo 'a  b' \"$A c\" ~ a  b a c",
            "echo $B ~ a-$(C)-$(A)", "X=1; echo ${X}2 $P ~ 12 secret", "false && echo no; echo $? ~ 1",
            "false || echo yes ~ yes", "echo $NODE $APP $CPU $S_a ~ node-1 web 2 1", "cat /etc/config/b.conf ~ x=1",
            "cat /keys/x/p ~ secret", "cat one.conf ~ x=1", "cat /about/labels ~ app=\"web\"",
            "ls /etc/config ~ a\\nb.conf\\nz",
            "ls /tmp ~", "hostname ~ web-1", "echo a # b ~ a", "echo -en 'a\\nb' ~ a\\nb",
            "date ~ Fri Jan  2 03:04:05 UTC 2026"})
    void knowsAFewPrograms(String script, @Nullable String expected) throws Exception {
        assertThat(run("", "sh", "-c", script)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).strip())
                .isEqualTo(expected == null ? "" : expected.replace("\\n", "\n"));
        assertThat(err.size()).isZero();
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '~', value = {"exit 3 ~ 3 ~",
            "cat /none ~ 1 ~ cat: can't open '/none': No such file or directory",
            "cat /etc/config ~ 1 ~ cat: /etc/config: Is a directory",
            "echo a > /none/b ~ 1 ~ /bin/sh: can't create /none/b: nonexistent directory",
            "echo 'a ~ 2 ~ /bin/sh: syntax error: unterminated quoted string",
            "nginx ~ 127 ~ exec: \"nginx\": executable file not found in $PATH"})
    void saysWhatWentWrong(String script, int code, @Nullable String message) throws Exception {
        assertThat(run("", "/bin/sh", "-c", script)).isEqualTo(code);
        assertThat(err.toString(StandardCharsets.UTF_8)).startsWith(message == null ? "" : message);
    }

    @Test
    void readsCommandsFromItsInput() throws Exception {
        assertThat(run("echo one\nexit 4\necho two\n", "sh")).isEqualTo(4);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("one\n");
    }

    @Test
    void passesOnItsInput() throws Exception {
        assertThat(run("a\nb", "cat")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("a\nb");
    }

    @Test
    void packsFilesForKubectlCp() throws Exception {
        assertThat(run("", "tar", "cf", "-", "/etc/config/b.conf")).isZero();
        byte[] archive = out.toByteArray();
        assertThat(archive).hasSize(4 * 512);
        assertThat(new String(archive, 0, 18, StandardCharsets.US_ASCII)).isEqualTo("etc/config/b.conf\0");
        assertThat(new String(archive, 512, 4, StandardCharsets.US_ASCII)).isEqualTo("x=1\n");
    }

    @Test
    void aTerminalShowsWhatIsTypedAndGivesLines() throws Exception {
        Terminal terminal = new Terminal(
                new ByteArrayInputStream("ab\u007fc\r\u001b[Ax\u0003\u0004".getBytes(StandardCharsets.UTF_8)), out);
        terminal.output().write("$ \n".getBytes(StandardCharsets.UTF_8));

        List<String> lines = new ArrayList<>();
        for (byte[] line = terminal.next(); line != null; line = terminal.next()) {
            lines.add(new String(line, StandardCharsets.UTF_8));
        }
        assertThat(lines).containsExactly("ac\n", "\n");
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("$ \r\nab\b \bc\r\nx^C\r\n");
    }
}
