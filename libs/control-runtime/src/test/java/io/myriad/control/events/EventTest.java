package io.myriad.control.events;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
final class EventTest {
    @ParameterizedTest
    @CsvSource({"a, 1021", "é, 510", "😀, 255"})
    void aLongMessageIsTruncatedToTheBytesThatTheApiAccepts(String character, int kept) {
        Event event = Event.normal(ObjectReference.of("v1", "Pod", "default", "web", "u", "1"), "Test",
                character.repeat(2_000));
        assertThat(event.message()).isEqualTo(character.repeat(kept) + "...");
    }
}
