package io.myriad.bench.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Rounds;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.terminal.Progress;

/** Starts and deletes pods for hours, and detects growth in memory, open files, store size and latency. */
final class SoakLoad implements LoadGenerator {
    /**
     * The number of rounds in the run. The first half is the warm-up, since the store keeps growing until events expire
     * after an hour. The third quarter is compared with the last.
     */
    private static final int ROUNDS = 24;
    private static final int QUARTER = ROUNDS / 4;

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        ChurnLoad churn = new ChurnLoad();
        Settings ofRound = settings.of(Load.CHURN).with(LoadOption.DURATION,
                Math.max(1, settings.get(LoadOption.DURATION) / ROUNDS));
        Rounds earlier = new Rounds();
        Rounds later = new Rounds();
        for (int round = 0; round < ROUNDS; round++) {
            step.detail("round " + (round + 1) + " of " + ROUNDS);
            List<Figure> figures = new ArrayList<>(churn.run(target, ofRound, step));
            target.usage().ifPresent(usage -> figures.addAll(usage.held()));
            switch (round / QUARTER) {
                case 2 -> earlier.add(figures);
                case 3 -> later.add(figures);
                default -> {
                    // Warm-up.
                }
            }
        }
        return withGrowth(earlier.medians(), later.medians());
    }

    /** Returns each later result, and its growth relative to the earlier one. */
    static List<Figure> withGrowth(List<Figure> earlier, List<Figure> later) {
        Map<String, Double> before = earlier.stream()
                .collect(Collectors.toMap(Figure::name, Figure::value, (first, second) -> first, LinkedHashMap::new));
        List<Figure> figures = new ArrayList<>();
        for (Figure figure : later) {
            figures.add(figure);
            double value = before.getOrDefault(figure.name(), 0.0);
            if (value > 0) {
                double percent = 100 * (figure.value() - value) / value;
                // Latencies have their own objective, and vary with other load on the machine.
                figures.add(new Figure(figure.name() + ", growth", percent, Figure.Unit.PERCENT,
                        figure.unit() == Figure.Unit.MILLIS ? null : ServiceLevel.GROWTH));
            }
        }
        return figures;
    }
}
