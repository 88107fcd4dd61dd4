package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The messages are those that kube-apiserver 1.37 answers to the same bodies. */
class JsonSyntaxTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', ignoreLeadingAndTrailingWhitespace = true, textBlock = """
            apiVersion: v1  | invalid character 'a' looking for beginning of value
            ``              | unexpected end of JSON input
            `  `            | unexpected end of JSON input
            {               | unexpected end of JSON input
            {"a"            | unexpected end of JSON input
            {"a":           | unexpected end of JSON input
            {"a":1          | unexpected end of JSON input
            [               | unexpected end of JSON input
            "abc            | unexpected end of JSON input
            {"a":1,}        | invalid character '}' looking for beginning of object key string
            {'a':1}         | invalid character '\\'' looking for beginning of object key string
            {"a" 1}         | invalid character '1' after object key
            {"a" "b"}       | invalid character '"' after object key
            {"a":1]         | invalid character ']' after object key:value pair
            {"a":"é"é}      | invalid character 'Ã' after object key:value pair
            {"a":[}}        | invalid character '}' looking for beginning of value
            {"a":+1}        | invalid character '+' looking for beginning of value
            [1 2]           | invalid character '2' after array element
            {"a":[{}]}x     | invalid character 'x' after top-level value
            01              | invalid character '1' after top-level value
            nul             | invalid character ' ' in literal null (expecting 'l')
            tru3            | invalid character '3' in literal true (expecting 'e')
            -x              | invalid character 'x' in numeric literal
            1.x             | invalid character 'x' after decimal point in numeric literal
            1ex             | invalid character 'x' in exponent of numeric literal
            "a\\x"          | invalid character 'x' in string escape code
            "a\\u12x4"      | invalid character 'x' in \\u hexadecimal character escape
            `"a\tb"`        | invalid character '\\t' in string literal
            """)
    void errorsAreGos(String json, String message) {
        assertThat(error(json)).isEqualTo(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", " {\"a\" : [1, -2.5e+3, {\"b\":\"\\u00e9\\n\"}], \"c\":{}} \n", "0", "null",
            "\"é\"", "true", "1E9"})
    void wellFormedTextHasNone(String json) {
        assertThat(error(json)).isNull();
    }

    @Test
    void depthIsBounded() {
        assertThat(error("[".repeat(CodecLimits.MAX_DEPTH + 1))).isEqualTo("invalid character '[' exceeded max depth");
    }

    private static String error(String json) {
        return JsonSyntax.error(json.getBytes(StandardCharsets.UTF_8));
    }
}
