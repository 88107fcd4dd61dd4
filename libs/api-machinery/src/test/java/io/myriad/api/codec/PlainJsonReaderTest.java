package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;

/** The shortcuts of {@link JsonReader} return what its tokenizer does, for seeded variations of a pod. */
class PlainJsonReaderTest {
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    /** Each # is a place for an insertion, each pair of ~ encloses a value that may be replaced. */
    private static final String TEXT = """
            #{'kind':~'Pod'~,'metadata':{#'name':'w#eb','creationTimestamp':~null~,#'generation':~3~,
            'labels':{'a#':~'b'~,#'c':'a long value # with spaces'},'finalizers':[~'f'~#],'managedFields':[{
            'time':~'2026-01-01T01:00:00+01:00'~,'fieldsV1':~{'f:a':{'k:{\\'n#\\':1}':{#},'k:{\\'n\\':2}':~{}~#},#'f:b#':{}}~}]},'spec':{
            'hostNetwork':~true~,'priority':~-5~,'containers':[~{}~,{'resources':{'limits':{'cpu':~'0.1'~}},
            'livenessProbe':{'tcpSocket':{'port':~8080~}}}#]#}}#""";
    private static final List<String> VALUES = List.of(
            "null", "true", "0", "-0", "01", "- 1", "1.0", "1.5", "1e3", "''",
            "2147483648", "999999999999999999", "9223372036854775808", "'x'", "{}", "[]", "[null]", "{'a':null}",
            "{'a':1,'a':2}", "[1,]", "nul", "nullx", "'0001-01-01T00:00:00Z'", "[".repeat(120) + "]".repeat(120));
    private static final List<String> INSERTIONS = List.of(
            " ", "\t\r\n", ",", "\\n", "\\/", "\\x", "\\u003c", "\\u00e4",
            "\\u00", "\\u0000", "\\ud83d", "\\ud83d\\ude00", "ä\\t€", "\uD83D\uDE00", "\0", "\u007f", "'name':null,",
            "'name':'b',", "'creationTimestamp':null,", "'creationTimestamp':'2026-01-01T00:00:00Z',", "'a':'b',", "}",
            "'f:a':{},", "<");

    private final Random random = new Random(1);

    @Test
    void theResultIsThatOfTheTokenizer() {
        int plain = 0;
        int rounds = 10_000;
        for (int round = 0; round < rounds; round++) {
            byte[] json = text();
            ObjectType type = round % 2 == 0 ? POD : null;
            assertThat(outcome(() -> JsonReader.read(json, type))).as("round %d", round)
                    .isEqualTo(outcome(() -> JsonReader.readTokens(json, type)));
            plain += PlainJsonReader.read(json, type) == null ? 0 : 1;
            ObjectNode tree = untyped(json);
            if (tree != null) {
                assertThat(outcome(() -> JsonReader.reread(tree, type))).as("tree of round %d", round)
                        .isEqualTo(outcome(() -> JsonReader.readTokens(JsonWriter.write(tree), type)));
            }
        }
        assertThat(plain).isBetween(rounds / 10, rounds * 4 / 5);
    }

    private static @Nullable ObjectNode untyped(byte[] json) {
        try {
            return JsonReader.readTokens(json, null).object();
        } catch (StatusException e) {
            return null;
        }
    }

    /** Includes the text, since trees are equal regardless of their order. */
    private static List<Object> outcome(Supplier<JsonReader.Parsed> read) {
        try {
            JsonReader.Parsed parsed = read.get();
            return List.of(parsed, new String(JsonWriter.write(parsed.object()), StandardCharsets.UTF_8));
        } catch (StatusException e) {
            return List.of(e.status());
        }
    }

    private byte[] text() {
        StringBuilder text = new StringBuilder();
        String[] parts = TEXT.split("~", -1);
        for (int i = 0; i < parts.length; i++) {
            String part = i % 2 == 1 && random.nextInt(16) == 0 ? VALUES.get(random.nextInt(VALUES.size())) : parts[i];
            part.chars().forEach(next -> text.append(next != '#'
                    ? Character.toString(next)
                    : random.nextInt(16) == 0 ? INSERTIONS.get(random.nextInt(INSERTIONS.size())) : ""));
        }
        text.setLength(random.nextInt(20) == 0 ? random.nextInt(text.length()) : text.length());
        byte[] json = text.toString().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        if (json.length > 0 && random.nextInt(5) == 0) {
            json[random.nextInt(json.length)] = (byte) random.nextInt(256);
        }
        return json;
    }
}
