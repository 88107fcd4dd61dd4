package io.myriad.bench.rollout;

import java.util.List;
import java.util.function.IntToLongFunction;

import org.junit.jupiter.api.Test;

import io.myriad.bench.Figure;

import static org.assertj.core.api.Assertions.assertThat;

final class CostPerPodTest {
    private static List<Figure> figures(int tenths, int pods, IntToLongFunction cpuMillis) {
        CostPerPod cost = new CostPerPod();
        for (int tenth = 1; tenth <= tenths; tenth++) {
            int ready = CostPerPod.end(tenth, pods);
            cost.add(new CostPerPod.Mark(ready, pods, cpuMillis.applyAsLong(ready)));
        }
        return cost.figures();
    }

    @Test
    void showsACostThatGrows() {
        assertThat(figures(10, 100, ready -> (long) ready * ready)).extracting(Figure::value)
                .containsExactly(10.0, 100.0, 10.0);
    }

    @Test
    void anUnfinishedRolloutKeepsItsFirstTenth() {
        assertThat(figures(6, 100, ready -> 3L * ready)).extracting(Figure::value).containsExactly(3.0, 100.0);
    }

    @Test
    void hasNoFigureWithoutProcessorTime() {
        assertThat(figures(10, 100, ready -> 0)).isEmpty();
    }
}
