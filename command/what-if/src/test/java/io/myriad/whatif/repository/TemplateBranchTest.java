package io.myriad.whatif.repository;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

final class TemplateBranchTest {
    private static final String TEMPLATE = """
            top: a
            {{- if .Values.outer -}}
            outer: b
            {{- /* {{ end }} is no action here */}}
            {{- range .Values.items }}
            - {{ printf "}} {{ end \\" }}" `{{ else }}` }}
            {{- end }}
            {{- else if .Values.other }}
            # note
            other: c
            {{- end }}
            {{ define "name" }}d{{ end }}
            """;

    private static List<Integer> changedLines(String old, String text) {
        return TemplateBranch.changed(old, text).stream().map(branch -> branch.line(text)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            top: a        | top: x         | []
            outer: b      | outer: x       | [2]
            printf        | print          | [5]
            other: c      | '  other: c'   | [8]
            }}d{{         | }}x{{          | [12]
            '# note'      | '# remark'     | []
            'outer: b'    | '{{ fail 1 }}' | []
            is no action  | is a comment   | []
            .Values.items | .Values.things | [2, 5]
            .Values.outer | .Values.first  | [2, 5, 8]
            """)
    void aBranchChangesWithItsOwnContentOrItsConditions(String before, String after, String lines) {
        assertThat(changedLines(TEMPLATE, TEMPLATE.replace(before, after))).hasToString(lines);
    }

    @Test
    void allBranchesOfANewTemplateAreChanged() {
        assertThat(changedLines("", TEMPLATE)).containsExactly(2, 5, 8, 12);
    }

    @Test
    void aTruncatedTemplateHasTheBranchesThatAreComplete() {
        for (int length = 0; length < TEMPLATE.length(); length++) {
            assertThat(changedLines("", TEMPLATE.substring(0, length))).isSubsetOf(2, 5, 8, 12);
        }
    }
}
