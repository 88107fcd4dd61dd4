package io.myriad.apiserver.proxy;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProxiedLinksTest {
    private final ProxiedLinks links = new ProxiedLinks("/api/proxy", List.of("10.0.0.1:80", "cluster"));

    @ParameterizedTest
    @CsvSource({"/a/?b=c#d, /api/proxy/a/?b=c#d", "/, /api/proxy/", "a/b, a/b", "#d, #d", "'', ''",
            "/api/proxy/a, /api/proxy/a", "http://10.0.0.1:80/a, /api/proxy/a", "https://cluster/a, /api/proxy/a",
            "//cluster/a, /api/proxy/a", "//elsewhere/a, //elsewhere/a", "http://elsewhere/a, http://elsewhere/a",
            "mailto:a@b, mailto:a@b"})
    void linksToTheServerLeadThroughTheProxy(String link, String changed) {
        assertThat(links.link(link)).isEqualTo(changed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "<a href=\"/b\">/b</a>|<a href=\"/api/proxy/b\">/b</a>",
            "<IMG alt='/a' SRC = '/b' />|<IMG alt='/a' SRC = '/api/proxy/b' />",
            "<link a rel=x href=/b><p>|<link a rel=x href=/api/proxy/b><p>",
            "<script src=\"/b\">\"<a href='/c'>\"</script><a href='/d'>|"
                    + "<script src=\"/api/proxy/b\">\"<a href='/c'>\"</script><a href='/api/proxy/d'>",
            "<!-- <a href='/b'> --><a name='/c'>|<!-- <a href='/b'> --><a name='/c'>",
            "1 < 2 <a href='/b|1 < 2 <a href='/b", "<a href|<a href"})
    void nothingElseOfAPageIsChanged(String page, String changed) {
        assertThat(links.page(page)).isEqualTo(changed);
    }
}
