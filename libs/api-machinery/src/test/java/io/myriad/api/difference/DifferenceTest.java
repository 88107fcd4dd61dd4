package io.myriad.api.difference;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class DifferenceTest {
    /** Changes that the real server v1.37.2 refused, and what it showed of them. */
    static List<JsonNode> recorded() throws IOException {
        try (InputStream in = DifferenceTest.class.getResourceAsStream("/difference/recorded.jsonl")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .map(line -> JsonMapper.shared().readTree(line)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void showsWhatTheRealServerShows(JsonNode change) {
        assertThat(Difference.between(change.path("type").asString(), change.path("before"), change.path("after")))
                .as(change.path("name").asString()).isEqualTo(change.path("text").asString());
    }

    @Test
    void changesFarApartAreShownEachWithItsSurroundings() {
        List<String> before = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
        List<String> after = before.stream().filter(line -> !line.equals("0"))
                .map(line -> line.equals("15") ? "x" : line)
                .toList();
        assertThat(new LineDifference(before, after).text()).isEqualTo("""
                @@ -1,4 +1,3 @@
                -0
                 1
                 2
                 3
                @@ -13,7 +12,7 @@
                 12
                 13
                 14
                -15
                +x
                 16
                 17
                 18
                """);
        assertThat(new LineDifference(before, before).text()).isEmpty();
    }
}
