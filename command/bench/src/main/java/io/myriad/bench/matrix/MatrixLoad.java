package io.myriad.bench.matrix;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Rounds;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.WebhookServer;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Measures the cells of a matrix on Myriad and on kube-apiserver, in alternating rounds. */
public final class MatrixLoad {

    /** The length of each server's warm-up for a cell, in rounds. */
    private static final int WARM_UP_ROUNDS = 2;

    private final Settings settings;
    private final Progress progress;

    public MatrixLoad(Settings settings, Progress progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** Runs the cells that suit the servers' audit configuration. It leaves objects behind. */
    public MatrixResult run(Target myriad, Target upstream) throws IOException, InterruptedException {
        List<Cell> cells = Matrix.read(settings.file(Settings.MATRIX)).cells(settings.isSet(Settings.AUDITED));
        List<Report.Row> rows = new ArrayList<>();
        try (WebhookServer webhook = new WebhookServer(AdmissionRules::review)) {
            Server ours = server(myriad, webhook);
            Server theirs = server(upstream, webhook);
            progress.step("Warming up Myriad", step -> warmUp(ours, cells, step));
            for (Cell cell : cells) {
                rows.addAll(progress.step(cell.name(), step -> {
                    List<Report.Row> measured = measure(cell, ours, theirs);
                    step.endAs(cell.name() + ": " + MatrixResult.brief(measured));
                    return measured;
                }));
            }
        }
        return new MatrixResult(myriad.server().toString(), rows);
    }

    private Server server(Target target, WebhookServer webhook) throws InterruptedException {
        return new Server(target, new ClusterProcesses(settings.processes(target.server())), webhook);
    }

    /** Sends all requests before any is measured, since a JVM compiles its code only after many thousands. */
    private int warmUp(Server myriad, List<Cell> cells, Progress.Step step) throws InterruptedException {
        Duration each = Duration.ofMillis(settings.get(LoadOption.WARMUP)).dividedBy(cells.size());
        for (Cell cell : cells) {
            step.detail(cell.name());
            try {
                myriad.with(cell, meter -> meter.warmUp(each));
            } catch (UserError | StatusException | TransportException e) {
                // The measurement of the cell reports its failure.
            }
        }
        return cells.size();
    }

    private List<Report.Row> measure(Cell cell, Server myriad, Server upstream) throws InterruptedException {
        List<Report.Row> rows = new ArrayList<>();
        try {
            myriad.with(cell, ours -> upstream.with(cell, theirs -> rows.addAll(compare(cell, ours, theirs))));
        } catch (UserError | StatusException | TransportException e) {
            rows.add(new Report.Row(Load.COMPARE, Figure.failure(cell.name(), e), List.of()));
        }
        return rows;
    }

    private List<Report.Row> compare(Cell cell, Meter ours, Meter theirs) throws InterruptedException {

        Map<Meter, Rounds> rounds = Map.of(ours, new Rounds(), theirs, new Rounds());
        Duration duration = Duration.ofMillis(settings.get(LoadOption.DURATION));
        theirs.warmUp(duration.multipliedBy(WARM_UP_ROUNDS));
        ours.warmUp(duration.multipliedBy(WARM_UP_ROUNDS));
        for (int round = 0; round < settings.count(LoadOption.ROUNDS); round++) {
            for (Meter meter : round % 2 == 0 ? List.of(ours, theirs) : List.of(theirs, ours)) {
                double cost = meter.round(duration);
                String name = cell.name() + MatrixResult.CPU;
                Objects.requireNonNull(rounds.get(meter))
                        .add(List.of(cost > 0 ? Figure.of(name, cost, Figure.Unit.MILLIS) : Figure.unknown(name)));
            }
        }
        Function<Meter, List<Figure>> figures = meter -> List.of(
                Objects.requireNonNull(rounds.get(meter)).medians().getFirst(),
                Figure.of(cell.name() + MatrixResult.P99, meter.p99(), Figure.Unit.MILLIS));
        return Report.compared(Load.COMPARE, figures.apply(ours), figures.apply(theirs));
    }
}
