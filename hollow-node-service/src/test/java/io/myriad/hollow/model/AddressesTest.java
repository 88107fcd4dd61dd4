package io.myriad.hollow.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.network.PodAddresses;

import static org.assertj.core.api.Assertions.assertThat;

class AddressesTest {
    @ParameterizedTest
    @CsvSource({"0,110,10.128.0.0/24", "1,110,10.128.1.0/24", "256,110,10.129.0.0/24", "1,200,10.128.2.0/23",
            "9999,110,10.167.15.0/24", "32767,110,10.255.255.0/24", "32768,110,240.0.0.0/24",
            "99999,110,241.6.159.0/24",
            "16384,200,240.0.0.0/23"})
    void eachNodeHasARangeOfItsOwn(int index, int pods, String range) {
        assertThat(Addresses.podRanges(List.of(), index, pods)).containsExactly(Cidr.parse(range));
    }

    @Test
    void thereIsRoomForAHundredThousandNodes() {
        assertThat(Addresses.nodesMax(List.of(), 110)).isEqualTo(557_056);
        assertThat(Addresses.ofNode(0, ranges("10.0.0.0/24"))).containsExactly("10.64.0.1");
        assertThat(Addresses.ofNode(9_999, ranges("10.0.0.0/24"))).containsExactly("10.64.39.16");
    }

    @Test
    void noTwoPodsEverShareAnAddress() {
        PodAddresses addresses = new PodAddresses(ranges("10.128.3.0/24"));
        addresses.reserve("10.128.3.7");
        addresses.reserve("10.64.0.1"); // the host's, which is not of this range
        Set<String> taken = new HashSet<>();
        for (int i = 0; i < 252; i++) {
            assertThat(taken.add(addresses.allocate())).isTrue();
        }
        assertThat(taken).doesNotContain("10.128.3.0", "10.128.3.1", "10.128.3.7", "10.128.3.255");
        assertThat(addresses.allocate()).isEmpty();
        addresses.release("10.128.3.9");
        assertThat(addresses.allocate()).isEqualTo("10.128.3.9");
    }

    @Test
    void thereAreAddressesAboveTheMiddle() {
        PodAddresses addresses = new PodAddresses(ranges("241.6.159.0/24"));
        assertThat(addresses.allocate()).isEqualTo("241.6.159.2");
        addresses.reserve("241.6.159.3");
        assertThat(addresses.allocate()).isEqualTo("241.6.159.4");
    }

    @Test
    void anAddressIsUsedAgainAsLateAsPossible() {
        PodAddresses addresses = new PodAddresses(ranges("10.128.0.0/24"));
        String first = addresses.allocate();
        addresses.release(first);
        assertThat(addresses.allocate()).isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"'10.244.0.0/16,fd00:10:244::/48', 256, '10.244.254.0/24,fd00:10:244:fffe::/64'",
            "fd00::/112, 256, fd00::fe00/120", "fd00::/64, 2097152, fd00::1fff:fe00/120"})
    void nodesDivideTheRangesOfTheCluster(String cluster, int nodes, String ofSecondNode) {
        assertThat(Addresses.nodesMax(ranges(cluster), 110)).isEqualTo(nodes);
        assertThat(Addresses.podRanges(ranges(cluster), 1, 110)).isEqualTo(ranges(ofSecondNode));
    }

    private static List<Cidr> ranges(String text) {
        return Stream.of(text.split(",")).map(Cidr::parse).toList();
    }
}
