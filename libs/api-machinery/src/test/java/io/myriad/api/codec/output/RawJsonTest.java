package io.myriad.api.codec.output;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.MalformedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RawJsonTest {
    private static String compact(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        ByteArraySink out = new ByteArraySink();
        RawJson.compact(bytes, 0, bytes.length, out);
        return new String(out.toByteArray(), StandardCharsets.UTF_8);
    }

    /** A text that has been checked is not checked again: this must not be seen. */
    @Test
    void repeatedTexts() {
        for (int i = 0; i < 3; i++) {
            assertThat(compact("{\"f:a\":{}}")).isEqualTo("{\"f:a\":{}}");
            assertThat(compact("{\"f:b\": {}}")).isEqualTo("{\"f:b\":{}}");
            assertThat(compact("{\"<\":[1]}")).isEqualTo("{\"\\u003c\":[1]}");
            assertThatThrownBy(() -> compact("{\"f:a\":{}]")).isInstanceOf(MalformedException.class);
            assertThatThrownBy(() -> compact("")).isInstanceOf(MalformedException.class);
        }
    }
}
