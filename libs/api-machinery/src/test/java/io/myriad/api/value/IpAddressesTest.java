package io.myriad.api.value;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

final class IpAddressesTest {
    @ParameterizedTest
    @CsvSource({"255.0.10.1, 255.0.10.1", "2001:DB8:0:0:1:0:0:1, 2001:db8::1:0:0:1", "1:0:0:2:0:0:0:3, 1:0:0:2::3",
            "1:0:2:3:4:5:6:7, 1:0:2:3:4:5:6:7", "a0:0:1:1:1:1:0:0, a0:0:1:1:1:1::", "0::0, ::", "::0001, ::1",
            "::ffff:1.2.3.4, 1.2.3.4"})
    void formatsCanonically(String text, String canonical) {
        assertThat(IpAddresses.format(IpAddresses.parse(text))).isEqualTo(canonical);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "10.1", "010.0.0.1", "256.0.0.1", "1.2.3.4.", "localhost", "[::1]", "fe80::1%1",
            ":", "1::2::3", "1.2.3.4:80"})
    void rejectsWhatIsNoAddress(String text) {
        assertThat(IpAddresses.tryParse(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10/8", "::/129"})
    void rejectsWhatIsNoCidr(String text) {
        assertThat(IpPrefix.tryParse(text)).isNull();
        assertThatIllegalArgumentException().isThrownBy(() -> Cidr.parse(text));
    }

    @Test
    void onlyPrefixesKeepHostBitsAndRejectLeadingZeros() {
        assertThat(IpPrefix.tryParse("10.9.8.7/24")).hasToString("10.9.8.7/24").matches(IpPrefix::hasHostBits);
        assertThat(IpPrefix.tryParse("10.0.0.0/08")).isNull();
        assertThat(Cidr.parse("010.100.008.7/024")).hasToString("10.100.8.0/24");
        assertThat(Cidr.parse("fd00:0a00:1001::1/64")).hasToString("fd00:a00:1001::/64");
    }
}
