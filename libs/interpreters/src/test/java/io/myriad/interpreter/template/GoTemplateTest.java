package io.myriad.interpreter.template;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.interpreter.limit.LimitException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class GoTemplateTest {
    private static final JsonNode DATA = JsonMapper.shared()
            .readTree("{\"name\": \"web\", \"none\": null, \"count\": 3, \"items\": [{\"n\": \"a\"}, {\"n\": \"b\"}],"
                    + "\"labels\": {\"z\": \"1\", \"app/x\": \"2\"}}");

    static String render(String template) {
        TemplateFunctions functions = new TemplateFunctions();
        return GoTemplate.parse(template, functions).render(DATA, functions);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {"{{ .name }}-{{.count}}~web-3",
            "{{ .name | Quote }} {{ Quote .count }}~\"web\" \"3\"", "a {{- /* nothing */ -}} b~ab",
            "{{ or .none \"x\" }}{{ and .name .count }}~x3", "{{ .missing.field }}~<no value>",
            "{{ if .none }}a{{ else if eq .name \"x\" \"web\" }}b{{ else }}c{{ end }}d~bd",
            "{{ if and (not .none) (gt .count 2) }}yes{{ end }}~yes",
            "{{ range .items }}[{{ .n }}{{ $.name }}]{{ end }}~[aweb][bweb]",
            "{{ range $i, $item := .items }}{{ $i }}{{ $item.n }}{{ end }}~0a1b",
            "{{ range $key, $value := .labels }}{{ $key }}={{ $value }};{{ end }}~app/x=2;z=1;",
            "{{ range .none }}a{{ else }}empty{{ end }}~empty", "{{ with .name }}{{ . }}{{ end }}~web",
            "{{ $found := false }}{{ range .items }}{{ if eq .n \"b\" }}{{ $found = true }}{{ end }}{{ end }}{{ $found }}~true",
            "{{ (index .items 1).n }}{{ index .labels \"app/x\" }}~b2", "{{ printf \"%s-%d%%\" .name .count }}~web-3%",
            "{{ `{{ .a }}` }}{{ \"\\\"}}\" }}{{/* \" */}}~{{ .a }}\"}}",
            "{{ len .items }}{{ `raw` }}{{ default 5 .none }}~2raw5",
            "{{ YAML .labels }}~{\"z\":\"1\",\"app/x\":\"2\"}"})
    void rendersAsGoDoes(String template, String text) {
        assertThat(render(template)).isEqualTo(text);
    }

    @Test
    void namesTheLimitOnNesting() {
        assertThatThrownBy(() -> render("{{ " + "(".repeat(20_000) + "1" + ")".repeat(20_000) + " }}"))
                .hasMessage("the template is nested deeper than 200");
        assertThatThrownBy(() -> render("{{ if 1 }}".repeat(20_000) + "{{ end }}".repeat(20_000)))
                .hasMessage("the template is nested deeper than 200");
    }

    /** Each would run for days, or fill the heap. */
    static List<String> costly() {
        return List.of("{{ range $.items }}".repeat(60) + "{{ end }}".repeat(60),
                "{{ $x := .name }}" + "{{ $x = printf \"%s%s\" $x $x }}".repeat(60),
                "{{ $x := . }}" + "{{ $x = dict \"a\" $x \"b\" $x }}".repeat(60) + "{{ $x }}",
                "{{ .name" + " | Quote".repeat(60) + " }}", "{{ YAML .name 1000000000 }}");
    }

    @ParameterizedTest
    @MethodSource("costly")
    void stopsAtALimit(String template) {
        assertThatThrownBy(() -> render(template)).isInstanceOf(LimitException.class);
    }

    @Test
    void textStaysAsItIs() {
        assertThat(render("a:\n  b: {{ .name }}\n\n  c: 1")).isEqualTo("a:\n  b: web\n\n  c: 1");
        assertThat(render("a:\n{{ YAML .items 1 }}")).isEqualTo("a:\n\n  [{\"n\":\"a\"},{\"n\":\"b\"}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {"{{ env \"HOME\" }}~function \"env\" is not supported",
            "{{ if .a }}~{{if}} has no {{end}}", "{{ end }}~unexpected {{end}}",
            "{{ define \"x\" }}{{ end }}~{{define}} is not supported", "{{ .a | .b }}~\".b\" after | is no function",
            "{{ (or .a }}~a parenthesis is not closed", "{{ .a ! }}~unexpected \"!\""})
    void namesWhatItDoesNotTake(String template, String problem) {
        assertThatThrownBy(() -> render(template)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}
