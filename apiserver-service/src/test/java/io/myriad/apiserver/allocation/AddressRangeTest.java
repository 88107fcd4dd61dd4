package io.myriad.apiserver.allocation;

import com.google.common.net.InetAddresses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class AddressRangeTest {
    @Test
    void rangesAreCanonicalAndKeepTheirOrder() {
        assertThat(AddressRange.parseAll("FD00:0::1/108, 10.96.0.7/16")).extracting(AddressRange::cidr)
                .containsExactly("fd00::/108", "10.96.0.0/16");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc/8", "10.0.0.0/33", "10.0.0.0/30", "10.0.0.0/16,", "10.0.0.0/16,10.1.0.0/16",
            "10.0.0.0/16,fd00::/108,fd01::/108"})
    void rejectsWhatIsNoRangeOfEachFamily(String ranges) {
        assertThatThrownBy(() -> AddressRange.parseAll(ranges)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"fd00::/64, fd00::ffff:ffff:ffff:ffff, true", "fd00::/64, fd00::, false", "::/64, 0.0.0.1, false",
            "10.0.0.0/24, 10.0.0.255, false", "10.0.0.0/32, 10.0.0.0, false"})
    void containsItsUsableAddresses(String range, String address, boolean contained) {
        assertThat(AddressRange.parse(range).contains(InetAddresses.forString(address))).isEqualTo(contained);
    }
}
