package io.myriad.bench.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.Report;
import io.myriad.bench.Rounds;
import io.myriad.bench.Settings;
import io.myriad.bench.TimeChart;

/** Combines the runs of the rollout load on Myriad and on kwokctl's cluster into a report and a chart. */
public final class RolloutComparison {
    /** A compared system. */
    public enum Side {
        MYRIAD, UPSTREAM
    }

    private record Run(Side side, RolloutResult result) {}

    private final long pods;
    private final int nodes;
    private final List<Run> runs = new ArrayList<>();

    /** Creates a comparison of runs with these total numbers. */
    public RolloutComparison(long pods, int nodes) {
        this.pods = pods;
        this.nodes = nodes;
    }

    /** Adds the run that the load generator wrote to its {@link Settings#RESULT}. */
    public void add(Side side, Path result) throws IOException {
        runs.add(new Run(side, RolloutResult.read(result)));
    }

    /** Whether there is a run to report. Myriad's is the first. */
    public boolean hasRuns() {
        return !runs.isEmpty();
    }

    /** Whether Myriad completed all its runs. */
    public boolean isMet() { return report().isMet(); }

    /** Returns the report, as JSON or as a table. */
    public String text(boolean asJson) {
        return report().text(asJson);
    }

    private Report report() {
        return new Report(medianRun(Side.MYRIAD).server(),
                Report.compared(Load.ROLLOUT, medians(Side.MYRIAD), medians(Side.UPSTREAM)),
                Map.of("runs", runs.stream().map(RolloutComparison::json).toList()));
    }

    private static Map<String, Object> json(Run run) {
        Map<String, Double> figures = new LinkedHashMap<>();
        run.result.figures().forEach(figure -> figures.put(figure.name(), figure.value()));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("system", run.side.name().toLowerCase(Locale.ROOT));
        json.put("figures", figures);
        json.put("readyPods", run.result.readyPods());
        return json;
    }

    /** Returns an SVG chart of the ready pods over time, in each system's run of median length. */
    public String chart(Shape shape) {
        return new TimeChart(List.of("Myriad", "Kubernetes with KWOK (kwokctl)"), List.of(),
                List.of(new TimeChart.Panel(
                        String.format(Locale.ROOT, "Ready pods in a rollout of %,d %s on %,d nodes", pods,
                                shape == Shape.MINIMAL ? "pods" : "production-sized pods", nodes),
                        List.of(line(Side.MYRIAD), line(Side.UPSTREAM)))))
                .svg();
    }

    /** Draws steps, because a slope would show pods as ready before they were reported. */
    private TimeChart.Line line(Side side) {
        List<RolloutResult.Sample> series = medianRun(side).readyPods();
        List<TimeChart.Point> points = new ArrayList<>();
        int ready = 0;
        for (RolloutResult.Sample sample : series) {
            points.add(new TimeChart.Point(sample.seconds(), ready));
            ready = sample.pods();
            points.add(new TimeChart.Point(sample.seconds(), ready));
        }
        return new TimeChart.Line(points,
                ready < pods ? "stopped" : Figure.of("", series.getLast().seconds(), Figure.Unit.SECONDS).text());
    }

    private List<Figure> medians(Side side) {
        Rounds rounds = new Rounds();
        results(side).forEach(result -> rounds.add(result.figures()));
        return rounds.medians();
    }

    private RolloutResult medianRun(Side side) {
        List<RolloutResult> sorted = results(side)
                .sorted(Comparator.comparingDouble(result -> result.readyPods().getLast().seconds())).toList();
        return sorted.get(sorted.size() / 2);
    }

    private Stream<RolloutResult> results(Side side) {
        return runs.stream().filter(run -> run.side == side).map(Run::result);
    }
}
