package io.myriad.testing;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FuzzBudgetTest {
    /** Allocates 128 MiB, and keeps it if the input is not empty. */
    static final class Allocating extends FuzzTarget {
        @Override
        protected void accept(byte[] input) {
            List<byte[]> kept = new ArrayList<>();
            for (int i = 0; i < 2048; i++) {
                if (input.length == 0) {
                    kept.clear();
                }
                kept.add(new byte[64 << 10]);
            }
        }
    }

    @Test
    void shortLivedObjectsAreNoFinding() {
        assertThatCode(() -> new FuzzBudget(new Allocating()).run(new byte[0])).doesNotThrowAnyException();
    }

    @Test
    void retainedMemoryBeyondTheLimitIsAFinding() {
        assertThatThrownBy(() -> new FuzzBudget(new Allocating()).run(new byte[1])).isInstanceOf(AssertionError.class)
                .hasMessageContaining("OutOfMemoryError");
    }
}
