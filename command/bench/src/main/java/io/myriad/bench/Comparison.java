package io.myriad.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.myriad.terminal.Progress;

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
        Workspace stored = myriad.workspace();
        try {
            fill(ours, stored);
            fill(theirs, upstream.workspace()); // no cleanup: the server is deleted with its data
            measure(ours, theirs);
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                stored.close();
            }
        }
        List<Report.Row> rows = new ArrayList<>();
        for (Load load : Load.values()) {
            List<Figure> peers = theirs.medians(load);
            for (Figure figure : ours.medians(load)) {
                rows.add(new Report.Row(load, figure,
                        peers.stream().filter(peer -> peer.name().equals(figure.name())).toList()));
            }
        }
        return new Report(myriad.server().toString(), rows);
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
                            step -> LoadGenerator.of(load).run(side.target, settings.of(load), step));
                    if (round > 0) {
                        side.add(load, figures);
                    }
                }
            }
        }
    }
}
