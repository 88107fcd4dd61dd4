package io.myriad.bench.load;

import org.junit.jupiter.api.Test;

import io.myriad.bench.Figure;
import io.myriad.bench.Rounds;
import io.myriad.bench.ServerUsage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

final class SoakLoadTest {
    @Test
    void saysWhatGrows() {
        Rounds earlier = new Rounds();
        Rounds later = new Rounds();
        for (int round = 0; round < 3; round++) {
            earlier.add(new ServerUsage(1, 100 << 20, 50 + round, 0).held());
            later.add(new ServerUsage(1, 120 << 20, 50 + round, 0).held());
        }

        assertThat(SoakLoad.withGrowth(earlier.medians(), later.medians()))
                .extracting(Figure::name, Figure::text, Figure::isMet)
                .containsExactly(tuple("memory of the server", "120 MiB", true),
                        tuple("memory of the server, growth", "20 %", false),
                        tuple("open files of the server", "51", true),
                        tuple("open files of the server, growth", "0 %", true));
    }
}
