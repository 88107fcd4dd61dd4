package io.myriad.control.kubeconfig;

import java.net.URI;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The cases that {@link KubeContextTest} cannot run, since a direct connection would leave the machine. */
final class ProxyVariablesTest {
    @ParameterizedTest
    @CsvSource({"api.corp.test, corp.test, false", "corp.test, CORP.test, false", "api.corp.test, .corp.test, false",
            "api.corp.test, *.corp.test, false", "corp.test, *.corp.test, true", "mycorp.test, corp.test, true",
            "corp.test, corp.test:443, false", "corp.test:6443, corp.test:443, true",
            "192.0.2.127, 192.0.2.0/25, false",
            "192.0.2.128, 192.0.2.0/25, true", "192.0.2.1, 192.0.2.1/33, true", "[2001:db8::1], 2001:db8::/32, false",
            "[2001:db8::1], 2001:db8:0::1, false", "[2001:db8::1]:1, [2001:db8::1]:1, false",
            "[2001:db8::1], 0.0.0.0/0, true", "[::1], '', false", "localhost, '', false", "my_api, '', true"})
    void appliesNoProxy(String server, String noProxy, boolean proxied) {
        assertThat(ProxyVariables
                .select(URI.create("https://" + server), Map.of("HTTPS_PROXY", "my_proxy:3128", "NO_PROXY", noProxy))
                .map(proxy -> proxy.address().toString()).orElse("direct"))
                .isEqualTo(proxied ? "my_proxy:3128" : "direct");
    }
}
