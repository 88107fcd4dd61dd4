package io.myriad.api.regex;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RegexTest {
    /** The messages of Go's {@code regexp.Compile}. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', value = {"((a{1000}){1000}){1000} # invalid repeat count: `{1000}`",
            "((a{20}){20}){20} # invalid repeat count: `{20}`", "(?:a{2}|b{501}){2,}? # invalid repeat count: `{2,}?`",
            "((a{40})*x){0,26} # invalid repeat count: `{0,26}`", "a{1001} # invalid repeat count: `{1001}`",
            "a{100}(?i){100} # invalid repeat count: `{100}`", "a{100}\\Q\\E{100} # invalid repeat count: `{100}`",
            "([)]{100}){100} # invalid repeat count: `{100}`", "([]()]{100}){100} # invalid repeat count: `{100}`",
            "([[:alpha:])]{100}){100} # invalid repeat count: `{100}`",
            "(?P<n>\\){100}){100} # invalid repeat count: `{100}`", "a{2,1} # invalid repeat count: `{2,1}`",
            "a) # unexpected ): `a)`", "(a # missing closing ): `(a`", "[a # missing closing ]: `[a`",
            "a** # invalid nested repetition operator: `**`", "a\\ # trailing backslash at end of expression: ``",
            "(?=a) # invalid or unsupported Perl syntax: `(?=`"})
    void rejectsWhatGoRejects(String pattern, String message) {
        assertThatThrownBy(() -> Regex.compile(pattern)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("error parsing regexp: " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "((a{10}){10}){10}", "a{1000}b{1000}", "((a{5}){0}){1000}", "(a{1000})*",
            "(a{01000}){1000}", "(a{,1000}){1000}", "(\\Qa{1000}\\E){1000}", "([a{1000}]){1000}", "(\\x{1000}){1000}",
            "(\\p{Greek}){1000}", "(a?){1000}", "^.{0,1000}$", "(?i)[a-zа-я]+", "(?i:a)[\\x{80}-\\x{ffff}]",
            "(?i)[\\x00-\\x{10ffff}]", "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.){0,16}$"})
    void acceptsWhatGoAccepts(String pattern) {
        assertThat(Regex.compile(pattern).compileSteps()).isPositive();
        Regex.compile(pattern).matcher("aaab", steps -> {}).find();
    }

    static Stream<String> tooLarge() {
        return Stream.of("a{1000}".repeat(101), "(a?){1000}".repeat(5), "\\pL".repeat(1_000), "a".repeat(60_000),
                "(a)".repeat(3_000), "(?i)" + "[\\x{2000}-\\x{ffff}]".repeat(100), "ab|".repeat(20_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("tooLarge")
    void rejectsLargePrograms(String pattern) {
        assertThatThrownBy(() -> Regex.compile(pattern)).hasMessageContaining("expression too large");
    }

    @Test
    void rejectsDeepNesting() {
        Regex.compile("(".repeat(999) + "a" + ")".repeat(999));
        assertThatThrownBy(() -> Regex.compile("(".repeat(1_000) + "a" + ")".repeat(1_000)))
                .hasMessageContaining("expression nests too deeply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?i)\u1c80", "(?i)[\\x{1000}-\\x{2000}]", "(?i:\\Q\u1c88\\E)"})
    void rejectsCaseFoldingThatWouldNotEnd(String pattern) {
        assertThatThrownBy(() -> Regex.compile(pattern)).hasMessageContaining("U+1C80");
    }

    @Test
    void theCallerStopsAMatch() {
        long[] spent = new long[1];
        assertThatThrownBy(() -> Regex.compile("a{1000}b").matcher("c" + "a".repeat(3_000_000), steps -> {
            spent[0] += steps;
            if (spent[0] > 1_000_000) {
                throw new IllegalStateException("limit");
            }
        }).find()).hasMessage("limit");
    }

    @Test
    void theCacheIsBounded() {
        Regex first = Regex.compile("first");
        assertThat(Regex.compile("first")).isSameAs(first);
        List<String> large = IntStream.range(0, 10).mapToObj(i -> i + "a{1000}".repeat(50)).toList();
        List<Regex> compiled = large.stream().map(Regex::compile).toList();
        assertThat(IntStream.range(0, large.size())).anyMatch(i -> Regex.compile(large.get(i)) != compiled.get(i));
    }
}
