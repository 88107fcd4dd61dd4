package io.myriad.api.value;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What Go's {@code url.Parse} and {@code url.ParseRequestURI} answer. */
class UrlTest {
    @Test
    void partsAreThoseOfGo() {
        assertThat(Url.parse("HTTPS://me:pass@My_Host.example:443/a b/{c}?q=1#f")).isEqualTo(
                new Url("https", "me:pass", "My_Host.example:443", "/a b/{c}", "q=1", "f"));
        assertThat(Url.parse("mailto:me@example.com")).isEqualTo(new Url("mailto", null, "", "", "", ""));
        assertThat(Url.parse("a/b")).isEqualTo(new Url("", null, "", "a/b", "", ""));
        assertThat(Url.parse("//host/a")).isEqualTo(new Url("", null, "host", "/a", "", ""));
        assertThat(Url.parseTarget("//host/a")).isEqualTo(new Url("", null, "", "//host/a", "", ""));
        assertThat(Url.parse("")).isEqualTo(new Url("", null, "", "", "", ""));
    }

    @Test
    void hostsArePutApart() {
        Url six = Url.parse("https://[fe80::1%25en0]:8443/");
        assertThat(six.hostname()).isEqualTo("fe80::1%25en0");
        assertThat(six.port()).isEqualTo("8443");
        assertThat(Url.parse("https://host:/").hostname()).isEqualTo("host");
        assertThat(Url.parse("https://host").port()).isEmpty();
    }

    @Test
    void pathsAreEscapedWhereTheyHaveTo() {
        assertThat(Url.parse("/a%2Fb(c)").escapedPath()).isEqualTo("/a%2Fb(c)");
        assertThat(Url.parse("/{a}é (b)").escapedPath()).isEqualTo("/%7Ba%7D%C3%A9%20%28b%29");
    }

    @ParameterizedTest
    @ValueSource(strings = {":a", "a:b/c:d\u0000", "1a:b", "/%zz", "http://a:b:c/", "http://a:x/", "http://[::1",
            "http://[1.2.3.4]/", "http://a%41/", "http://a b/", "http://{a}/"})
    void someTextsAreNoUrls(String text) {
        assertThat(Url.parse(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "../a"})
    void targetsAreAbsolute(String text) {
        assertThat(Url.parseTarget(text)).isNull();
    }
}
