package io.myriad.api.regex;

import java.util.List;

import com.google.re2j.Matcher;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class RegexFuzzTest extends FuzzTarget {
    private static final String TEXT = "aaab K\u212a \u1c80\ud83d\ude00\n12";

    @Override
    protected void accept(byte[] input) {
        Regex regex;
        try {
            regex = Regex.compile(text(input));
        } catch (IllegalArgumentException rejected) {
            assertThat(rejected).hasMessageStartingWith("error parsing regexp: ");
            return;
        }
        Matcher matcher = regex.matcher(TEXT, steps -> {});
        if (matcher.find()) {
            matcher.group(matcher.groupCount());
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("^(?P<n>[a-z]{1,63}|\\d+?)*$", "(?is:\\Qa.\\E[^[:alpha:]\\x{100}-\\x{200}\\PL]){2,}\\b\\101",
                "((a{10}){10}){10}", "(a?){1000}", "(?i)\\p{Greek}|\\pL", "(a){0,1000}", "a{1000}".repeat(99),
                ".".repeat(2_500) + "a|" + ".".repeat(2_500) + "b", "(".repeat(998) + "a" + ")".repeat(998),
                "[" + "[:".repeat(30_000));
    }
}
