package io.myriad.bench.storm;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.LoadResult;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.rollout.Cleanup;
import io.myriad.bench.rollout.EventGrowth;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.rollout.Workloads;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Fills a cluster, and runs storms on it one after the other. A failure or the exit of a process ends the run, but does
 * not cost the figures before it.
 */
public final class Storms {
    /** The name of the storm that the file of an agent describes. */
    private static final String AGENT = "agent";

    private final Settings settings;
    private final Progress progress;
    private final Duration limit;
    private final List<StormRun.Plan> planned = new ArrayList<>();
    private final List<Figure> figures = new ArrayList<>();

    /** @throws UserError if the file of an agent is invalid */
    public Storms(Settings settings, Progress progress) {
        this.settings = settings;
        this.progress = progress;
        this.limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        settings.text(Settings.STORMS, "").lines().map(Storm::parse)
                .forEach(storm -> planned
                        .add(new StormRun.Plan(storm.key(), Agent.of(storm), storm.clients(), storm.webhook())));
        if (settings.has(Settings.AGENT)) {
            planned.add(new StormRun.Plan(AGENT, Agent.read(settings.file(Settings.AGENT)), Storm.ONE_PER_NODE,
                    Optional.empty()));
        }
    }

    /** Runs storms with these settings on a new cluster. */
    public interface OnNewCluster {
        LoadResult run(Map<String, String> settings) throws IOException, InterruptedException;
    }

    /** Runs the storms of these settings. When one has ended a run, the later ones get a new cluster. */
    public static LoadResult runAll(Map<String, String> settings, OnNewCluster cluster)
            throws IOException, InterruptedException {
        LoadResult result = cluster.run(settings);
        Predicate<String> hasRun = name -> result.figures().stream()
                .anyMatch(figure -> figure.name().startsWith(name + ", "));
        String all = settings.getOrDefault(Settings.STORMS, "");
        String left = all.lines().filter(hasRun.negate()).collect(Collectors.joining("\n"));
        // The agent runs last.
        if (left.equals(all) || (left.isEmpty() && (!settings.containsKey(Settings.AGENT) || hasRun.test(AGENT)))) {
            return result;
        }
        Map<String, String> rest = new HashMap<>(settings);
        rest.put(Settings.STORMS, left);
        return new LoadResult(Load.STORM, result.server(),
                Stream.concat(result.figures().stream(), runAll(rest, cluster).figures().stream()).toList());
    }

    public LoadResult run(Target target) throws IOException, InterruptedException {
        Shape shape = Shape.parse(settings.text(Settings.SHAPE, Shape.MINIMAL.key()));
        int pods = settings.count(LoadOption.PODS);
        List<Workspace> workspaces = new ArrayList<>();
        try {
            workspaces.add(target.workspace());
            workspaces.add(target.workspace());
            try (Workloads workloads = Workloads.of(target.client(), workspaces.getFirst(), shape, pods);
                    Witnesses witnesses = new Witnesses(target, workspaces.getLast(), settings, progress)) {
                progress.step("Preparing the nodes and the clients", _ -> {
                    workloads.prepareNodes();
                    witnesses.start(limit);
                    return true;
                });
                measure(target, workloads, workspaces.getFirst(), witnesses);
            }
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                Cleanup.of(target.client(), workspaces, shape != Shape.MINIMAL && pods > 0).ifPresent(figures::add);
            }
        }
        return new LoadResult(Load.STORM, target.server().toString(), figures);
    }

    private void measure(Target target, Workloads workloads, Workspace filled, Witnesses witnesses)
            throws InterruptedException {
        String step = "fill";
        try {
            if (settings.count(LoadOption.PODS) > 0) {
                Witnesses.Phase fill = witnesses.begin();
                figures.add(Figure.of("fill, all pods ready", workloads.fill(limit, progress), Figure.Unit.SECONDS));
                // The objectives are those of a storm.
                fill.end().stream().filter(figure -> figure.level() == null).forEach(
                        figure -> figures.add(Figure.of("fill, " + figure.name(), figure.value(), figure.unit())));
                if (!progress.step("Waiting for the last Events",
                        _ -> EventGrowth.await(target.client(), filled, limit))) {
                    figures.add(Figure.of("fill, no end of the Events was seen", 1, Figure.Unit.FAILURES));
                }
            }
            ClusterProcesses processes = new ClusterProcesses(settings.processes(target.server()));
            for (StormRun.Plan storm : planned) {
                step = storm.name();
                int before = figures.size();
                try {
                    new StormRun(target, settings, witnesses, progress, storm, figures::add).run();
                } finally {
                    if (processes.exited() > 0) {
                        figures.add(Figure.of(step + ", processes that have exited", processes.exited(),
                                Figure.Unit.FAILURES));
                    }
                }
                if (planned.size() > 1) {
                    progress.line(Report.of("", Load.STORM, figures.subList(before, figures.size())).table());
                }
                if (processes.exited() > 0) {
                    return;
                }
            }
        } catch (UserError | StatusException | TransportException | IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            figures.add(Figure.failure(step, e));
        }
    }
}
