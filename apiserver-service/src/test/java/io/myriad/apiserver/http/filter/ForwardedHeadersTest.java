package io.myriad.apiserver.http.filter;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.call.SourceAddresses;

import static org.assertj.core.api.Assertions.assertThat;

class ForwardedHeadersTest {
    @Test
    void theHeadersOfAConfiguredFrontProxyAreCredentials() {
        RequestHeaderConfig proxy = new RequestHeaderConfig(List::of, List.of(), List.of("X-User"), List.of("X-Id"),
                List.of("X-Team"), List.of("X-About-"));
        HttpHeaders headers = new DefaultHttpHeaders();
        List.of("x-user", "X-ID", "X-Team", "X-Team", "x-about-scope", "X-Remote-User", "X-Username")
                .forEach(name -> headers.add(name, "value"));

        new CredentialHeaders(proxy).remove(headers);

        assertThat(headers.names()).containsExactly("X-Username");
    }

    @Test
    void sourceAddressesAreAddressesOnly() {
        InetSocketAddress peer = new InetSocketAddress(InetAddress.ofLiteral("::1"), 1);

        assertThat(SourceAddresses.of("192.0.2.1, admin,2001:DB8:0::1, 192.0.2.2:80,[::2],fe80::1%1,1", "name", peer))
                .containsExactly("192.0.2.1", "2001:db8::1", "::1");
        assertThat(SourceAddresses.of("", "192.0.2.3", peer)).containsExactly("192.0.2.3", "::1");
    }
}
