package io.myriad.interpreter.jq;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.interpreter.limit.LimitException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class JsonQueryFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        JsonQuery query;
        try {
            query = JsonQuery.parse(text(input));
        } catch (IllegalArgumentException invalid) {
            return;
        }
        try {
            query.apply(JsonQueryTest.POD);
        } catch (LimitException stopped) {
            assertThat(stopped).hasMessageMatching(".*(limit|deeper).*");
        }
    }

    @Override
    protected List<String> examples() {
        try {
            return Stream.concat(JsonQueryTest.recorded().map(List::getFirst),
                    Stream.of("(".repeat(60_000), "-".repeat(60_000), ".a".repeat(990), "." + "|[.]".repeat(240),
                            "." + "?".repeat(990), "\"" + "\\n".repeat(30_000) + "\"", "." + "|..".repeat(400),
                            "\"a\" | test(\"((a{1000}){1000}){1000}\")", "1" + " or 1".repeat(490)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
