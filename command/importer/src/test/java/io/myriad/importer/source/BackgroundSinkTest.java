package io.myriad.importer.source;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BackgroundSinkTest {
    @Test
    void keepsTheOrder() {
        List<String> places = IntStream.range(0, 1_001).mapToObj(Integer::toString).toList();
        List<String> received = new ArrayList<>();
        try (BackgroundSink sink = new BackgroundSink((object, place) -> received.add(place))) {
            places.forEach(place -> sink.accept(JsonNodeFactory.instance.objectNode(), place));
            sink.flush();

            assertThat(received).isEqualTo(places);
        }
    }

    @Test
    void reportsAFailureOfTheTarget() {
        try (BackgroundSink sink = new BackgroundSink((object, place) -> {
            throw new IllegalStateException(place);
        })) {
            sink.accept(JsonNodeFactory.instance.objectNode(), "first");

            assertThatThrownBy(sink::flush).hasRootCauseMessage("first");
        }
    }
}
