package io.myriad.hollow.pod;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.hollow.pod.PodStateLines.Line;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the simulated kubelet with the recording of a real one. {@code kubelet/README.md} describes the files. */
class KubeletReplayTest {
    /** How much earlier or later a state may begin. A real kubelet needs a second or two for each step. */
    private static final int TOLERANCE_SECONDS = 7;
    /** Events with which the simulator says what it has assumed. */
    private static final Set<String> ASSUMPTIONS = Set.of("CommandNotInterpreted",
            "ExtendedResourceIgnored");

    private static String read(String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(KubeletReplayTest.class.getResourceAsStream("/kubelet/" + file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the lines of each block of a file by the block's first line, without comments. */
    private static Map<String, List<String>> blocks(String file) throws IOException {
        Map<String, List<String>> blocks = new HashMap<>();
        for (String block : read(file).split("\n\n", -1)) {
            List<String> lines = block.lines().filter(line -> !line.startsWith("#")).toList();
            if (!lines.isEmpty()) {
                blocks.put(lines.getFirst(), lines.subList(1, lines.size()));
            }
        }
        return blocks;
    }

    @Test
    void everyCaseIsRecorded() throws IOException {
        List<String> cases = read("cases.yaml").lines().filter(line -> line.matches("[a-z0-9-]+:"))
                .map(line -> line.replace(":", "")).toList();

        assertThat(blocks("recorded.txt").keySet()).containsExactlyInAnyOrderElementsOf(cases)
                .containsAll(blocks("differences.txt").keySet());
    }

    @TestFactory
    Stream<DynamicTest> statesAndEventsAgreeWithTheRealKubelet() throws IOException {
        Map<String, List<String>> recorded = blocks("recorded.txt");
        Map<String, List<String>> differences = blocks("differences.txt");
        return read("inputs.jsonl").lines().map(JsonMapper.shared()::readTree).map(input -> {
            String name = input.path("name").asString();
            return DynamicTest.dynamicTest(name, () -> assertThat(
                    differences(input, Objects.requireNonNull(recorded.get(name))))
                    .as("the differences of %s (- real, + simulated)", name)
                    .isEqualTo(String.join("\n", differences.getOrDefault(name, List.of()))));
        });
    }

    /** Returns how the simulated pod differs, in the format of {@code differences.txt}. */
    private static String differences(JsonNode input, List<String> recorded) {
        RecordedPodRun run = new RecordedPodRun(input);
        List<Line> simulated = run.play();
        List<Line> real = recorded.stream().takeWhile(line -> !line.startsWith("events:")).map(Line::parse).toList();
        List<String> found = new ArrayList<>(
                stateDifferences(PodStateLines.lasting(real), PodStateLines.lasting(simulated)));
        if (found.isEmpty() && isEverReady(simulated) && !isEverReady(real)) {
            found.add("+ briefly ready");
        }
        SortedSet<String> reasons = run.eventReasons();
        String events = reasons.stream().filter(reason -> !ASSUMPTIONS.contains(reason)).map(reason -> " " + reason)
                .collect(Collectors.joining("", "events:", ""));
        List<String> expected = recorded.subList(real.size(), recorded.size());
        List<String> actual = Stream
                .concat(Stream.of(events), input.has("messages") ? run.messages().stream() : Stream.empty()).toList();
        expected.stream().filter(line -> !actual.contains(line)).forEach(line -> found.add("- " + line));
        actual.stream().filter(line -> !expected.contains(line)).forEach(line -> found.add("+ " + line));
        reasons.stream().filter(ASSUMPTIONS::contains).forEach(reason -> found.add("+ event " + reason));
        return String.join("\n", found);
    }

    /** Returns the states from the first one that differs, or else those that begin at another time. */
    private static List<String> stateDifferences(List<Line> real, List<Line> simulated) {
        List<String> found = new ArrayList<>();
        int same = 0;
        while (same < Math.min(real.size(), simulated.size())
                && real.get(same).state().equals(simulated.get(same).state())) {
            if (Math.abs(real.get(same).second() - simulated.get(same).second()) > TOLERANCE_SECONDS) {
                found.addAll(List.of("-" + real.get(same), "+" + simulated.get(same)));
            }
            same++;
        }
        real.stream().skip(same).forEach(line -> found.add("- " + line.state()));
        simulated.stream().skip(same).forEach(line -> found.add("+ " + line.state()));
        return found;
    }

    private static boolean isEverReady(List<Line> lines) {
        return lines.stream().anyMatch(line -> line.state().endsWith(" Ready"));
    }
}
