package io.myriad.control.client;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A stream that gives up says why. */
class WatchStreamTest {
    private final WatchStream stream = new WatchStream(new WatchListener() {
        @Override
        public void event(EventType type, ApiObject object) {
            throw new IllegalStateException("not wanted");
        }

        @Override
        public void closed(@Nullable Throwable why) {}
    }, false, System::nanoTime);

    private void receive(String text) {
        stream.accept(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theServersErrorEndsIt() {
        assertThatThrownBy(() -> receive(
                """
                        {"type":"ERROR","object":{"kind":"Status","apiVersion":"v1","reason":"Expired","message":"too old","code":410}}
                        """))
                .isInstanceOfSatisfying(StatusException.class,
                        refused -> org.assertj.core.api.Assertions.assertThat(refused.status().code()).isEqualTo(410));
    }

    @Test
    void whatCannotBeReadEndsIt() {
        assertThatThrownBy(() -> receive("{\"type\":\"ADDED\"\n")).isInstanceOf(RuntimeException.class);
    }

    @Test
    void theListenersFailureEndsIt() {
        assertThatThrownBy(() -> receive(
                "{\"type\":\"ADDED\",\"object\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"a\"}}}\n"))
                .hasMessage("not wanted");
    }
}
