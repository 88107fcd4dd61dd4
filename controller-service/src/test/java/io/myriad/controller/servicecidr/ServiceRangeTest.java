package io.myriad.controller.servicecidr;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.value.Cidr;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceRangeTest {
    private static ServiceRange range(String name, String cidr) {
        return new ServiceRange(name, List.of(Cidr.parse(cidr)), null, true, "");
    }

    @ParameterizedTest(name = "{0} beside {1} with {2}: {3}")
    @CsvSource({"192.168.0.0/24, 10.0.0.0/8, 10.0.0.1, true", "192.168.0.0/24, 10.0.0.0/8, 192.168.0.1, false",
            "192.168.0.0/24, 192.168.0.0/16, 192.168.0.1, true", "192.168.0.0/24, 192.168.0.0/24, 192.168.0.1, true",
            "192.168.0.0/24, 192.168.0.0/28, 192.168.0.1, true", "192.168.0.0/24, 192.168.0.0/28, 192.168.0.77, false",
            "2001:db2::/64, 10.0.0.0/8, 2001:db2::a, false"})
    void goesWhenNoAddressNeedsIt(String own, String other, String address, boolean dispensable) {
        ServiceRange range = range("own", own);
        assertThat(range.canBeDeleted(List.of(range, range("other", other)), List.of(Cidr.ofAddress(address))))
                .isEqualTo(dispensable);
    }
}
