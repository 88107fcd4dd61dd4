package io.myriad.apiserver.proxy;

import java.net.InetAddress;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProxyAddressesTest {
    @ParameterizedTest
    @CsvSource({"10.0.0.1,true,true", "192.0.2.1,true,true", "fd00::1,true,true", "127.0.0.2,false,true",
            "::1,false,true", "::ffff:127.0.0.1,false,true", "169.254.1.1,false,false", "fe80::1,false,false",
            "::ffff:169.254.1.1,false,false", "0.0.0.0,false,false", "::,false,false", "224.0.0.1,false,false",
            "255.255.255.255,false,false"})
    void onlySimulatedKubeletsMayBeOnTheLoopback(String literal, boolean real, boolean simulated) {
        InetAddress address = InetAddress.ofLiteral(literal);

        assertThat(ProxyAddresses.isKubelet(address, false)).isEqualTo(real);
        assertThat(ProxyAddresses.isKubelet(address, true)).isEqualTo(simulated);
    }
}
