package io.myriad.interpreter.limit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemoryPoolTest {
    private final MemoryPool pool = new MemoryPool(1_000);

    @Test
    void noNamespaceTakesAllAndEachAccountHasItsAllowance() {
        MemoryPool.Account greedy = pool.open("greedy");
        assertThat(greedy.reserve(MemoryPool.ALLOWANCE_BYTES + 750)).isTrue();
        assertThat(greedy.reserve(1)).isFalse();
        assertThat(pool.open("greedy").reserve(MemoryPool.ALLOWANCE_BYTES)).isTrue();

        MemoryPool.Account other = pool.open("other");
        assertThat(other.reserve(MemoryPool.ALLOWANCE_BYTES + 250)).isTrue();
        assertThat(other.reserve(1)).isFalse();
        greedy.close();
        assertThat(other.reserve(500)).isTrue();
    }
}
