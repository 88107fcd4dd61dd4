package io.myriad.controller.nodeipam;

import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.value.Cidr;

import static org.assertj.core.api.Assertions.assertThat;

class NodeRangesTest {
    private static NodeRanges ranges(String cluster, int nodePrefix) {
        return new NodeRanges(new NodeIpamOptions.Cluster(Cidr.parse(cluster), nodePrefix));
    }

    @ParameterizedTest(name = "{0}, /{1}")
    @CsvSource({"127.123.234.0/28, 30, 127.123.234.0/30, 127.123.234.4/30",
            "10.0.0.0/8, 24, 10.0.0.0/24, 10.0.1.0/24", "beef:1234::/60, 64, beef:1234::/64, beef:1234:0:1::/64",
            "2001:db8:1234:3::/62, 65, 2001:db8:1234::/65, 2001:db8:1234:0:8000::/65"})
    void partsFollowEachOther(String cluster, int nodePrefix, String first, String second) {
        NodeRanges ranges = ranges(cluster, nodePrefix);
        assertThat(ranges.take()).map(Cidr::toString).contains(first);
        assertThat(ranges.take()).map(Cidr::toString).contains(second);
    }

    @Test
    void whatBecomesFreeIsGivenAwayLast() {
        NodeRanges ranges = ranges("127.123.234.0/28", 30);
        Cidr first = ranges.take().orElseThrow();
        ranges.mark(first, false);
        for (int i = 0; i < 3; i++) {
            assertThat(ranges.take()).get().isNotEqualTo(first);
        }
        assertThat(ranges.take()).contains(first);
        assertThat(ranges.take()).isEqualTo(Optional.empty());
    }

    @ParameterizedTest(name = "{0}: {1} left")
    @CsvSource({"10.0.0.0/24, 255", "10.0.0.0/17, 128", "10.0.128.0/25, 255", "10.0.0.0/8, 0", "10.0.0.5/32, 255"})
    void otherAddressesAreLeftOut(String taken, int left) {
        NodeRanges ranges = ranges("10.0.0.0/16", 24);
        assertThat(ranges.mark(Cidr.parse(taken), true)).isTrue();
        int count = 0;
        while (ranges.take().isPresent()) {
            count++;
        }
        assertThat(count).isEqualTo(left);
    }

    @Test
    void rangesFromElsewhereDoNotCount() {
        assertThat(ranges("10.0.0.0/16", 24).mark(Cidr.parse("10.1.0.0/24"), true)).isFalse();
        assertThat(ranges("10.0.0.0/16", 24).mark(Cidr.parse("fd00::/64"), true)).isFalse();
    }
}
