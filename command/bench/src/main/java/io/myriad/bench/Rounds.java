package io.myriad.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the results of a load that runs several times. */
public final class Rounds {
    private final Map<String, List<Figure>> values = new LinkedHashMap<>();

    public void add(List<Figure> figures) {
        figures.forEach(figure -> values.computeIfAbsent(figure.name(), any -> new ArrayList<>()).add(figure));
    }

    /** Returns the median of each result. */
    public List<Figure> medians() {
        return values.values().stream().map(rounds -> rounds.stream()
                .sorted(Comparator.comparingDouble(Figure::value)).toList().get(rounds.size() / 2)).toList();
    }
}
