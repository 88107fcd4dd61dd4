package io.myriad.apiserver;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class HostAddressTest {
    @TempDir
    private Path directory;

    /** Whatever interfaces this machine has, each can be the one with the default route. */
    @Test
    void allAddressesAreAdvertisedAsThatOfTheDefaultRoute() throws Exception {
        InetAddress all = InetAddress.ofLiteral("0.0.0.0");
        for (NetworkInterface one : NetworkInterface.networkInterfaces().toList()) {
            List<InetAddress> own = one.inetAddresses().filter(address -> address instanceof Inet4Address
                    && !address.isLoopbackAddress() && !address.isLinkLocalAddress()).toList();
            Path routes = Files.writeString(directory.resolve(one.getName()),
                    "Iface\tDestination\tGateway\nother\t000011AC\t0\n"
                            + one.getName() + "\t00000000\t010200C0\n");
            InetAddress advertised = HostAddress.advertised(all, routes);
            assertThat(advertised.isAnyLocalAddress()).isFalse();
            if (!own.isEmpty()) {
                assertThat(own).contains(advertised);
            }
        }
        assertThat(HostAddress.advertised(all, directory.resolve("none")).isAnyLocalAddress()).isFalse();
    }

    @Test
    void theFlagsSayWhatIsAdvertised() {
        assertThat(advertised("--bind-address=0.0.0.0").isAnyLocalAddress()).isFalse();
        assertThat(advertised("--bind-address=127.0.0.1")).isEqualTo(InetAddress.ofLiteral("127.0.0.1"));
        assertThat(advertised("--advertise-address=192.0.2.1")).isEqualTo(InetAddress.ofLiteral("192.0.2.1"));
    }

    private static InetAddress advertised(String flag) {
        return TestOptions.parse("--etcd-servers=http://127.0.0.1:1", flag).serving().advertiseAddress();
    }
}
