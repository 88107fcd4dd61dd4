package io.myriad.api.value;

import java.util.List;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class QuantityFuzzTest extends FuzzTarget {
    private static final Quantity OTHER = Quantity.parse("1500m");

    @Override
    protected void accept(byte[] input) {
        Quantity quantity;
        try {
            quantity = Quantity.parse(text(input));
        } catch (IllegalArgumentException rejected) {
            return;
        }
        quantity.value();
        quantity.milliValue();
        assertThat(quantity.canonical()).isNotEmpty();
        assertThat(quantity.plus(OTHER).minus(OTHER)).isEqualTo(quantity).hasSameHashCodeAs(quantity);
    }

    @Override
    protected List<String> examples() {
        return List.of("100m", "-1.5Gi", "+12e6", ".1E-9", "9223372036854775807", "8Ei", "1e1000", "1e2147483647",
                "1e-2147483648", "0e-2147483648", "9".repeat(60_000));
    }
}
