package io.myriad.cel;

import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Without their limits, these expressions take minutes or gigabytes. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExpressionLimitsTest {
    private static final Map<String, Object> INPUT = Map.of("x", Map.of("text", "a".repeat(1_000_000), "short",
            "a".repeat(2_000), "nested", "((a{1000}){1000}){1000}"));

    private static AdmissionExpression compile(String expression) {
        return ExpressionScope.of("x").compile(expression, ExpressionResult.CONDITION);
    }

    static Stream<String> rejected() {
        return Stream.of("x.text.matches('((a{20}){20}){20}')", "matches(x.text, '((a{20}){20}){20}')",
                "x.text.find('((a{20}){20}){20}') == ''", "x.text.findAll('((a{20}){20}){20}', 1) == []",
                "[1]" + ".map(a, {a: a})".repeat(40) + ".size() > 0",
                "{1: 1}" + ".transformList(k, v, {v: v})".repeat(40) + ".size() > 0",
                "[1]" + (".map(a, " + "[".repeat(100) + "a" + "]".repeat(100) + ")").repeat(100) + ".size() > 0",
                "(".repeat(20_000) + "true" + ")".repeat(20_000), "x" + ".a".repeat(20_000) + " == 1",
                "1" + " + 1".repeat(20_000) + " > 0", "true ? true : ".repeat(5_000) + "true");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("rejected")
    void compilationRejects(String expression) {
        assertThat(compile(expression).error()).startsWith("compilation failed");
    }

    static Stream<String> malformedPatterns() {
        return Stream.of("x.text.matches(x.nested)", "x.text.find(x.nested) == ''", "x.text.findAll(x.nested) == []");
    }

    @ParameterizedTest
    @MethodSource("malformedPatterns")
    void patternsAreCheckedAtRunTime(String expression) {
        assertThatThrownBy(() -> compile(expression).evaluate(INPUT)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("invalid repeat count");
    }

    static Stream<String> stopped() {
        String doubled = "[[]]" + ".map(a, dyn([a, a]))".repeat(60);
        return Stream.of("sets.intersects(lists.range(200000), lists.range(20000).map(i, -1 - i))",
                "lists.range(400000).distinct().size() > 0", doubled + " == " + doubled,
                doubled + ".flatten(100).size() > 0", "'%s'.format([" + doubled + "]) != ''",
                "'%s'.format([lists.range(5000).map(i, x.text)]) != ''",
                "lists.range(1000).map(i, x.short.replace('a', x.short)).size() > 0",
                "x.text.contains(x.text.substring(500000) + 'b')", "x.text.indexOf(x.text.substring(500000) + 'b') > 0",
                "x.text.replace(x.text.substring(500000) + 'b', '') != ''", "(x.text + x.text).split('').size() > 0",
                "x.text.matches('[ab]{1000}[bc]')", "x.text.findAll('a.*b|a').size() > 0",
                "lists.range(50000).all(i, !'b'.matches('a{1000}'.replace('a', 'a{1000}a') + string(i)))",
                "lists.range(50000).all(i, [" + "1,".repeat(20_000) + "1].size() > 0)",
                "lists.range(50000).all(i, " + "1 / 0 == 1 || ".repeat(1_000) + "true)",
                "lists.range(50000).all(i, x.text.charAt(i) == 'a')");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("stopped")
    void evaluationStops(String expression) {
        AdmissionExpression compiled = compile(expression);
        assertThat(compiled.error()).isEmpty();
        assertThatThrownBy(() -> compiled.evaluate(INPUT)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("cost");
    }

    static Stream<String> completed() {
        return Stream.of("x.text.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "x.text.split('\\n').size() == 1",
                "lists.range(50000).map(i, i * 2).size() == 50000", "x == x",
                "lists.range(500).all(i, i in lists.range(500))",
                "lists.range(20000).all(i, string(i).matches('^[0-9]{1,63}$'))");
    }

    @ParameterizedTest
    @MethodSource("completed")
    void largeOrdinaryEvaluationsComplete(String expression) {
        assertThat(compile(expression).evaluate(INPUT)).isEqualTo(true);
    }
}
