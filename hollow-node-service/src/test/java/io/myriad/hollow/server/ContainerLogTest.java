package io.myriad.hollow.server;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.limit.ProgramExecutor;

import static org.assertj.core.api.Assertions.assertThat;

class ContainerLogTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private static final ContainerRun RUNNING = new ContainerRun(0, START, null, 0);

    private static String read(ContainerLog log, Instant now, Map<String, String> options) {
        LogCursor cursor = cursor(log, now, options);
        StringBuilder text = new StringBuilder();
        for (byte[] lines = cursor.read(now); lines.length > 0; lines = cursor.read(now)) {
            text.append(new String(lines, StandardCharsets.UTF_8));
        }
        return text.toString();
    }

    private static LogCursor cursor(ContainerLog log, Instant now, Map<String, String> options) {
        Map<String, List<String>> query = new java.util.HashMap<>();
        options.forEach((name, value) -> query.put(name, List.of(value)));
        return new LogCursor(log, LogOptions.parse(query, now), now);
    }

    private static ContainerLog running() {
        return new ContainerLog("web", List.of(), RUNNING);
    }

    @Test
    void hasALineEachFewSeconds() {
        assertThat(read(running(), START.plusSeconds(12), Map.of())).isEqualTo("""
                container web started
                container web has been running for 5s
                container web has been running for 10s
                """);
    }

    @Test
    void endsWithTheContainer() {
        ContainerLog log = running().of(new ContainerRun(0, START, START.plusSeconds(6), 3));

        assertThat(read(log, START.plusSeconds(60), Map.of("timestamps", "true"))).isEqualTo("""
                2026-01-02T03:04:05.000000000Z container web started
                2026-01-02T03:04:10.000000000Z container web has been running for 5s
                2026-01-02T03:04:11.000000000Z container web exited with code 3
                """);
        assertThat(read(log, START.plusSeconds(60), Map.of("sinceTime", "2026-01-02T03:04:11Z")))
                .isEqualTo("container web exited with code 3\n");
        assertThat(read(log, START.plusSeconds(60), Map.of("sinceTime", "2026-01-02T03:04:12Z"))).isEmpty();
    }

    @Test
    void showsThePartThatIsAskedFor() {
        Instant now = START.plusSeconds(3_601);

        assertThat(read(running(), now, Map.of("tailLines", "1")))
                .isEqualTo("container web has been running for 1h0m0s\n");
        assertThat(read(running(), now, Map.of("tailLines", "0"))).isEmpty();
        assertThat(read(running(), now, Map.of("sinceSeconds", "6"))).hasLineCount(2);
        assertThat(read(running(), now, Map.of("limitBytes", "11"))).isEqualTo("container w");
        assertThat(read(running(), now, Map.of("stream", "Stderr"))).isEmpty();
    }

    @Test
    void aYearOldLogHasAnEnd() {
        assertThat(read(running(), START.plusSeconds(365 * 86_400), Map.of())).hasLineCount(ContainerLog.LINES_MAX);
    }

    @Test
    void aClientThatFollowsMissesAndRepeatsNothing() {
        LogCursor cursor = cursor(running(), START, Map.of());
        assertThat(cursor.read(START)).asString().isEqualTo("container web started\n");
        assertThat(cursor.read(START.plusSeconds(4))).isEmpty();
        assertThat(cursor.read(START.plusSeconds(11))).asString().hasLineCount(2);

        cursor.update(running().of(new ContainerRun(0, START, START.plusSeconds(12), 0)));
        assertThat(cursor.isAtEnd(START.plusSeconds(13))).isFalse();
        assertThat(cursor.read(START.plusSeconds(13))).asString().isEqualTo("container web exited with code 0\n");
        assertThat(cursor.isAtEnd(START.plusSeconds(13))).isTrue();
    }

    @Test
    void saysWhatThePodIsToldToSay() {
        JsonNode pod = pod("{'myriad.io/log': 'one\\ntwo'}", "['echo', 'three']");

        assertThat(read(log(pod), START.plusSeconds(60), Map.of()))
                .isEqualTo("one\ntwo\n");
    }

    private static JsonNode pod(String annotations, String command) {
        return JsonMapper.shared().readTree("""
                {"metadata": {"annotations": %s},
                 "spec": {"containers": [{"name": "c", "command": %s, "env": [{"name": "A", "value": "a"}]}]}}"""
                .formatted(annotations, command).replace('\'', '"'));
    }

    private static String log(String command, int seconds, Map<String, String> options) {
        return read(log(pod("{}", command)), START.plusSeconds(seconds),
                options);
    }

    @Test
    void showsWhatAKnownCommandPrints() {
        assertThat(log("['echo', '$(A) $(B)']", 0, Map.of())).isEqualTo("a $(B)\n");
        String script = "['sh', '-c', 'date; echo -n $A; sleep 10s; date && sleep infinity; echo no']";
        assertThat(log(script, 9, Map.of())).isEqualTo("Fri Jan  2 03:04:05 UTC 2026\n");
        assertThat(log(script, 10, Map.of()))
                .isEqualTo("Fri Jan  2 03:04:05 UTC 2026\naFri Jan  2 03:04:15 UTC 2026\n");
        assertThat(log(script, 11, Map.of("sinceSeconds", "5"))).isEqualTo("aFri Jan  2 03:04:15 UTC 2026\n");
    }

    @Test
    void showsTheUsualLinesOfAnUnknownCommand() {
        for (String command : List.of("['perl']", "['sh', '-c', 'echo a; perl']", "['sh', '-c', 'echo a | sort']",
                "['sleep', '9']", "[]")) {
            assertThat(log(command, 0, Map.of())).as(command).isEqualTo("container c started\n");
        }
    }

    private static ContainerLog log(JsonNode pod) {
        try (ProgramExecutor programs = new ProgramExecutor()) {
            LiveContainers containers = new LiveContainers(ShellTest.OBJECTS, node -> true,
                    new EmbeddedChannel().eventLoop(), Runnable::run, new MemoryPool(0));
            return new ContainerLogs(ShellTest.OBJECTS, programs, containers).of(CompletableFuture::join, pod, "c",
                    RUNNING);
        }
    }
}
