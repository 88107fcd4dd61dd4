package io.myriad.interpreter.template;

import java.util.List;
import java.util.stream.Stream;

import io.myriad.interpreter.limit.LimitException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class GoTemplateFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            GoTemplateTest.render(text(input));
        } catch (IllegalArgumentException | LimitException documented) {
            assertThat(documented.getMessage()).isNotBlank();
        }
    }

    @Override
    protected List<String> examples() {
        return Stream.concat(GoTemplateTest.costly().stream(), Stream.of(
                "{{ range $i, $item := .items }}{{ $i }}{{ $item.n | Quote }}{{ else }}none{{ end }}",
                "{{- if and (not .none) (gt .count 2) -}} a {{ else if eq .name `x` \"web\" }}b{{ end }}",
                "{{ with index .labels \"app/x\" }}{{ printf \"%s-%d%q%%\" . 1 (len $.items) }}{{ end }}",
                "{{ $a := dict \"k\" .items }}{{ $a = default 5 $a }}{{ YAML $a 1 }}{{ (or $a nil).k }}",
                "{{/* a */}}{{ lt 1.5 -2 }}",
                "{{ or }}{{ index }}{{ index .items 99999999999 }}", "{{".repeat(30_000),
                "{{ \"" + "a\\n".repeat(20_000) + "\" }}", "{{ " + ".a".repeat(30_000) + " }}",
                "{{ 1" + " | not".repeat(10_000) + " }}", "{{ if 0 }}" + "{{ else if 0 }}".repeat(4_000) + "{{ end }}"))
                .toList();
    }
}
