package io.myriad.api.selector;

import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class FieldSelectorFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            FieldSelector.parse(text(input)).matches(field -> "x");
        } catch (StatusException rejected) {
            assertThat(rejected.status().code()).isEqualTo(400);
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("metadata.name=x,spec.nodeName!=,status.phase==a\\,b\\=\\\\", "a=b,".repeat(15_000),
                "a=" + "\\\\".repeat(30_000));
    }
}
