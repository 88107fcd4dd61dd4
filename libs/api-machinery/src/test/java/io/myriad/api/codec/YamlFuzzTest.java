package io.myriad.api.codec;

import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class YamlFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            YamlReader.readAll(input).forEach(JsonWriter::write);
        } catch (StatusException rejected) {
            assertThat(rejected.status().code()).isEqualTo(400);
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("""
                %YAML 1.1
                %TAG !k! tag:yaml.org,2002:
                ---
                a: &x {b: [1, 0x1F, 0o17, 1_000, -.5e3, yes, ~], 1.5: 'it''s'}
                c:
                  <<: *x
                  ? d
                  : |+2
                      text # no comment
                  e: >-
                    folded
                ...
                ---
                - !!binary aGk=
                - !k!int 1
                - "\\x41\\u00e9\\U0001F600\\
                  more" # comment
                """, "[".repeat(60_000), "- ".repeat(30_000), "a: " + "x".repeat(60_000), "? ".repeat(30_000));
    }
}
