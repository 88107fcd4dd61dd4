package io.myriad.apiserver.kind.validation;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;

import static org.assertj.core.api.Assertions.assertThat;

/** The messages of StrictIPCIDRValidation, which recordings do not compare. */
class AddressesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.099            | must not have leading 0s
            010.0.0.1              | must not have leading 0s
            ::ffff:01.2.3.4        | must not have leading 0s
            2001:db8::00001        | must not have leading 0s
            ::ffff:192.0.2.1       | must not be an IPv4-mapped IPv6 address
            192.0.2.0256           | must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
            010.0.0.0/8            | must not have leading 0s in IP or prefix length
            2001:db8::/064         | must not have leading 0s in IP or prefix length
            ::ffff:192.0.2.0/120   | must not have an IPv4-mapped IPv6 address
            10.0.0.1/8             | must not have bits set beyond the prefix length
            2001:0db8::0001        |
            0.0.0.0/0              |
            """)
    void legacyFormsAreNamed(String text, String message) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.of(StringNode.valueOf(text), errors);

        if (text.contains("/")) {
            Addresses.subnet(check, List.of());
        } else {
            Addresses.address(check, List.of());
        }

        assertThat(errors).isEqualTo(message == null ? List.of() : List.of(FieldError.invalid("", text, message)));
    }
}
