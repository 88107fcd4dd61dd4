package io.myriad.api.custom;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class FormatsTest {
    /** The verdicts in the file are those of the real server v1.37.2. */
    @Test
    void takesWhatTheRealServerTakes() throws IOException {
        JsonNode formats;
        try (InputStream in = FormatsTest.class.getResourceAsStream("/custom/formats.json")) {
            formats = JsonMapper.shared().readTree(Objects.requireNonNull(in));
        }
        List<String> wrong = new ArrayList<>();
        formats.forEachEntry((format, texts) -> {
            texts.path("valid").forEach(text -> check(format, text.stringValue(""), true, wrong));
            texts.path("invalid").forEach(text -> check(format, text.stringValue(""), false, wrong));
        });
        assertThat(formats.size()).isGreaterThan(30);
        assertThat(wrong).isEmpty();
    }

    private static void check(String format, String text, boolean valid, List<String> wrong) {
        if (Formats.matches(format, text) != valid) {
            wrong.add(format + " '" + text + "' should be " + (valid ? "valid" : "invalid"));
        }
    }
}
