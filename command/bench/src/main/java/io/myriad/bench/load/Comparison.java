package io.myriad.bench.load;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.api.StatusException;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Rounds;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Runs the same load against two servers in alternating rounds, so that both see the same machine conditions. */
final class Comparison {
    private final Settings settings;
    private final Progress progress;

    Comparison(Settings settings, Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** One of the compared servers, with its results for each round. */
    private record Side(String name, Target target, Map<Load, Rounds> rounds) {
        Side(String name, Target target) {
            this(name, target, new EnumMap<>(Load.class));
        }

        void add(Load load, List<Figure> figures) {
            rounds.computeIfAbsent(load, any -> new Rounds()).add(figures);
        }

        /** Returns the median of each result over the rounds. */
        List<Figure> medians(Load load) {
            Rounds measured = rounds.get(load);
            return measured == null ? List.of() : measured.medians();
        }
    }

    Report run(Target myriad, Target upstream) throws IOException, InterruptedException {
        Side ours = new Side("Myriad", myriad);
        Side theirs = new Side("kube-apiserver", upstream);
        if (settings.loads().equals(List.of(Load.CUSTOM))) {
            measureCustomResources(ours, theirs);
        } else {
            fillAndMeasure(ours, theirs);
        }
        return new Report(myriad.server().toString(), Stream.of(Load.values())
                .flatMap(load -> Report.compared(load, ours.medians(load), theirs.medians(load)).stream()).toList());
    }

    private void fillAndMeasure(Side ours, Side theirs) throws IOException, InterruptedException {
        Workspace stored = ours.target.workspace();
        try {
            fill(ours, stored);
            fill(theirs, theirs.target.workspace()); // no cleanup: the server is deleted with its data
            measure(ours, theirs);
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                stored.close();
            }
        }
    }

    /** This load creates its own objects, and is long enough to need no warm-up. */
    private void measureCustomResources(Side ours, Side theirs) throws IOException, InterruptedException {
        int rounds = settings.count(LoadOption.ROUNDS);
        for (int round = 1; round <= rounds; round++) {
            for (Side side : round % 2 == 1 ? List.of(ours, theirs) : List.of(theirs, ours)) {
                boolean deletedWithItsData = side.equals(theirs) || settings.isSet(Settings.KEEP);
                Settings own = settings.of(Load.CUSTOM).with(Settings.KEEP, round == rounds && deletedWithItsData);
                List<Figure> figures;
                try {
                    figures = progress.step(side.name + ": custom, round " + round + " of " + rounds,
                            step -> LoadGenerators.of(Load.CUSTOM).run(side.target, own, step));
                } catch (UserError | StatusException | TransportException e) {
                    figures = List.of(Figure.failure("the load", e));
                }
                progress.line(Report.of("", Load.CUSTOM, figures).table());
                side.add(Load.CUSTOM, figures);
            }
        }
    }

    private void fill(Side side, Workspace workspace) throws IOException, InterruptedException {
        side.add(Load.FILL, progress.step(side.name + ": fill",
                step -> FillLoad.fill(workspace, side.target, settings.of(Load.FILL), step)));
    }

    private void measure(Side ours, Side theirs) throws IOException, InterruptedException {
        int rounds = settings.count(LoadOption.ROUNDS);
        for (int round = 0; round <= rounds; round++) {
            for (Load load : settings.loads()) {
                for (Side side : round % 2 == 1 ? List.of(ours, theirs) : List.of(theirs, ours)) {
                    String title = round == 0 ? ", warm-up" : ", round " + round + " of " + rounds;
                    List<Figure> figures = progress.step(side.name + ": " + load.key() + title,
                            step -> LoadGenerators.of(load).run(side.target, settings.of(load), step));
                    if (round > 0) {
                        side.add(load, figures);
                    }
                }
            }
        }
    }
}
