package io.myriad.api.selector;

import java.util.List;
import java.util.Map;

import io.myriad.api.StatusException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class LabelSelectorFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        try {
            LabelSelector.parse(text(input)).matches(Map.of("a", "1", "example.com/b", "x"));
        } catch (StatusException rejected) {
            assertThat(rejected.status().code()).isEqualTo(400);
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("a=1,example.com/b!=x,c==,!d,e", "a in (1, 2,), b notin (), c>1, d<99999999999999999999",
                "a,".repeat(30_000) + "a", "a in (" + ",".repeat(60_000) + ")");
    }
}
