package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StringCacheTest {
    @Test
    void readersOfTheSameBytesShareTheText() {
        byte[] object = bytes("..kube-system..kube-system..");

        String first = JsonText.decode(object, 2, 11);

        assertThat(first).isEqualTo("kube-system");
        assertThat(JsonText.decode(object, 15, 11)).isSameAs(first);
    }

    @Test
    void textsWithTheSamePlaceReplaceEachOther() {
        // More texts than places, each decoded twice.
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 40_000; i++) {
                byte[] name = bytes("web-" + i);
                assertThat(JsonText.decode(name, 0, name.length)).isEqualTo("web-" + i);
            }
        }
    }

    @Test
    void otherTextsAreNotKept() {
        for (String text : new String[]{"n\u00e4me", "\u540d\u524d", "x".repeat(65)}) {
            byte[] name = bytes(text);

            String first = JsonText.decode(name, 0, name.length);

            assertThat(first).isEqualTo(text);
            assertThat(JsonText.decode(name, 0, name.length)).isNotSameAs(first);
        }
        assertThat(JsonText.decode(new byte[]{'a', (byte) 0xff}, 0, 2)).isEqualTo("a\ufffd");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
