package io.myriad.api.codec.output;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class PrettyJsonTest {
    @Test
    void indentsByTwoSpaces() {
        String json = "{\"a\":[],\"b\":{},\"c\":[1,{\"d\":\"{,:\\\"\\\\\"}],\"e\":[[]]}";

        assertThat(new String(PrettyJson.indent(json.getBytes(UTF_8)), UTF_8)).isEqualTo("""
                {
                  "a": [],
                  "b": {},
                  "c": [
                    1,
                    {
                      "d": "{,:\\"\\\\"
                    }
                  ],
                  "e": [
                    []
                  ]
                }""");
    }

    @Test
    void letsSeveralThreadsIndentAnArray() {
        String whole = new String(PrettyJson.indent("{\"a\":[{\"b\":1},{},3],\"c\":2}".getBytes(UTF_8)), UTF_8);
        ByteArraySink out = new ByteArraySink();
        PrettyJson indented = new PrettyJson(out);
        ByteArraySink first = new ByteArraySink();
        ByteArraySink others = new ByteArraySink();

        write("{\"a\":[", indented);
        write("{\"b\":1}", indented.elements(true, first));
        write(",{},3", indented.elements(false, others));
        indented.writeElements(first.array(), 0, first.size());
        indented.writeElements(others.array(), 0, others.size());
        write("],\"c\":2}", indented);

        assertThat(new String(out.toByteArray(), UTF_8)).isEqualTo(whole);
    }

    private static void write(String json, ByteSink to) {
        byte[] bytes = json.getBytes(UTF_8);
        to.write(bytes, 0, bytes.length);
    }
}
