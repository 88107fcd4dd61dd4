package io.myriad.starter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.starter.example.ExampleApplication;

import static org.assertj.core.api.Assertions.assertThat;
/** The service as a process: its log, its errors and its exit codes. */
@Timeout(120)
final class ServiceApplicationTest {
    private Process process;

    @AfterEach
    void stop() {
        process.destroyForcibly();
    }

    /** Returns the output up to the line that reports the start, or all of it. */
    private List<String> output(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dspring.boot.enableautoconfiguration=false", "-cp",
                System.getProperty("java.class.path"), ExampleApplication.class.getName()));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return process.inputReader(StandardCharsets.UTF_8).lines().takeWhile(line -> !line.contains("started"))
                .toList();
    }

    @Test
    void logsOneEntryPerEventAndStopsOnSigterm() throws Exception {
        List<String> lines = output();
        assertThat(lines.getFirst())
                .matches(
                        "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z ERROR example      ExampleApplication: two");
        assertThat(lines.subList(1, lines.size()))
                .startsWith("\tlines \\x1b[2J", "\tjava.lang.IllegalStateException: why")
                .allMatch(line -> line.startsWith("\t")).anyMatch(line -> line.endsWith("https://me:***@host"));
        process.destroy();
        assertThat(process.waitFor()).isEqualTo(143);
    }

    @Test
    void logsInKubernetesJsonFormatAtTheGivenVerbosity() throws IOException {
        List<JsonNode> entries = output("--logging-format=json", "-v=4").stream().map(JsonMapper.shared()::readTree)
                .toList();
        assertThat(entries).hasSize(2);
        assertThat(entries.getFirst().propertyNames()).containsExactly("ts", "caller", "msg", "v");
        assertThat(entries.getFirst().path("v").asInt()).isEqualTo(4);
        assertThat(entries.getFirst().path("ts").asDouble()).isBetween(1e12, 1e13);
        assertThat(entries.getLast().path("err").asString()).contains("IllegalStateException: why");
        assertThat(entries).allSatisfy(entry -> assertThat(entry.toString()).contains("https://me:***@host"));
    }

    @Test
    void logsInSpringBootsStructuredFormats() throws IOException {
        assertThat(output("--logging.structured.format.console=ecs")).singleElement().asString().contains("\"ecs\":{");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"--prot=1|example: unknown flag: --prot",
            "--port=http://me:pw@a|example: invalid value \"http://me:***@a\" for --port: a whole number is expected",
            "--port=-1|example: invalid value \"-1\" for --port: a number from 0 to 65535 is expected"})
    void reportsInvalidInputInOneLine(String argument, String line) throws Exception {
        assertThat(output(argument)).containsExactly(line);
        assertThat(process.waitFor()).isEqualTo(1);
    }
}
