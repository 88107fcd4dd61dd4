package io.myriad.bench.storm;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.bench.Consent;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.local.LocalCluster;
import io.myriad.bench.rollout.Cleanup;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.rollout.Workloads;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Fills a cluster, and runs storms on it one after the other. A failure does not cost the figures before it. */
public final class Storms {
    private record Planned(String name, Agent agent, int clients) {}

    private final Settings settings;
    private final Progress progress;
    private final Duration limit;
    private final List<Planned> planned = new ArrayList<>();
    private final List<Figure> figures = new ArrayList<>();

    /** @throws UserError if the file of an agent is invalid */
    public Storms(Settings settings, Progress progress) {
        this.settings = settings;
        this.progress = progress;
        this.limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        settings.text(Settings.STORMS, "").lines().map(Storm::parse)
                .forEach(storm -> planned.add(new Planned(storm.key(), Agent.of(storm), storm.clients())));
        if (settings.has(Settings.AGENT)) {
            planned.add(new Planned("agent", Agent.read(settings.file(Settings.AGENT)), Storm.ONE_PER_NODE));
        }
    }

    public Report run(Target given, Consent consent) throws IOException, InterruptedException {
        List<URI> servers = LocalCluster.find(settings, given.server())
                .map(local -> local.cluster().apiServerUrls().stream().map(URI::create).toList())
                .orElse(List.of(given.server()));
        try (Target target = given.at(servers, consent)) {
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
                    measure(target, workloads, witnesses);
                }
            } finally {
                if (!settings.isSet(Settings.KEEP)) {
                    Cleanup.of(target.client(), workspaces, shape != Shape.MINIMAL && pods > 0).ifPresent(figures::add);
                }
            }
        }
        return Report.of(given.server().toString(), Load.STORM, figures);
    }

    private void measure(Target target, Workloads workloads, Witnesses witnesses) throws InterruptedException {
        String step = "fill";
        try {
            if (settings.count(LoadOption.PODS) > 0) {
                Witnesses.Phase fill = witnesses.begin();
                figures.add(Figure.of("fill, all pods ready", workloads.fill(limit, progress), Figure.Unit.SECONDS));
                // The objectives are those of a storm.
                fill.end().stream().filter(figure -> figure.level() == null).forEach(
                        figure -> figures.add(Figure.of("fill, " + figure.name(), figure.value(), figure.unit())));
            }
            int clients = settings.count(LoadOption.CLIENTS);
            for (Planned storm : planned) {
                step = storm.name;
                List<Figure> measured = new StormRun(target, settings, witnesses, progress, storm.name, storm.agent)
                        .run(clients == 0 ? storm.clients : clients);
                figures.addAll(measured);
                if (planned.size() > 1) {
                    progress.line(Report.of("", Load.STORM, measured).table());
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
