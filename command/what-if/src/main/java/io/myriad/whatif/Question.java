package io.myriad.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.ControlCharacters;
import io.myriad.importer.Importer;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.settings.ClusterSize;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.scheduler.config.ConfigurationFile;
import io.myriad.scheduler.config.Scheduling;
import io.myriad.scheduler.core.Profile;
import io.myriad.terminal.Json;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.ManifestReader;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Rehearsal;
import io.myriad.whatif.change.Scenario;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.copy.Change;
import io.myriad.whatif.copy.RunningCopy;
import io.myriad.whatif.launch.WhatIfRequest;
import io.myriad.whatif.launch.WhatIfResponse;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.rank.Ranking;
import io.myriad.whatif.report.FindingsText;
import io.myriad.whatif.report.HtmlReport;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.verdict.Assessment;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Policy;
import io.myriad.whatif.verdict.Unknown;

/** One request: reads the source, runs the copies that it needs one after another, and formats the findings. */
final class Question implements AutoCloseable {
    /** Breaks the screening's ties between nodes. It is fixed, so that the same source gets the same ranking. */
    private static final long SCREENING_SEED = 1;

    private final WhatIfRequest request;
    private final Cluster cluster;
    private final Progress progress;
    private KubernetesVersion version = KubernetesVersion.LATEST;
    private final Scenario scenario;
    private final List<Manifest> manifests;
    private final Originals originals;
    private final Policy policy;
    private List<String> schedulers = List.of();
    private @Nullable RunningCopy running;

    /** Checks all that can be checked before the source is read. */
    Question(WhatIfRequest request, Cluster cluster, Progress progress) throws IOException, InterruptedException {
        this.request = request;
        this.cluster = cluster;
        this.progress = progress;
        WhatIfRequest.Upgrade upgrade = request.upgrade();
        this.scenario = new Scenario(request.lose(), request.remove(), request.drain(), request.addNodes(),
                new Upgrade.Settings(upgrade.nodes(), upgrade.surge(), upgrade.maxUnavailable(), upgrade.surgeZone(),
                        upgrade.pool()),
                request.pools().isEmpty()
                        ? List.of()
                        : NodePools
                                .parse("--pools", request.pools(), NodePool.ofDefault(0, ClusterSize.NODE_NAME_PREFIX))
                                .others(),
                request.fitPools());
        this.manifests = new ManifestReader(Helm.offline(System.getenv(), cluster.directory().root().resolve("input")),
                "default", KubernetesVersion.find(request.kubernetesVersion()).orElse(version))
                .read(request.apply().stream().map(Path::of).toList());
        this.originals = new Originals(manifests.stream().map(Manifest::object).toList());
        this.policy = Policy.of(request.assume(), request.failOnNew());
    }

    /** Returns the profiles that the scheduler of a copy has. */
    static List<Profile> profiles(Path configuration, KubernetesVersion version) throws IOException {
        Features features = Features.of(version);
        return (Files.exists(configuration)
                ? ConfigurationFile.read("--scheduling", configuration).scheduling(features)
                : Scheduling.standard("default-scheduler")).with(features).profiles();
    }

    WhatIfResponse answer() throws IOException, InterruptedException {
        Copy copy = Importer.read(ImportSource.ofArguments(request.source()), progress,
                (object, place) -> originals.offer(object));
        progress.line(copy.report().text());
        version = KubernetesVersion.find(request.kubernetesVersion()).orElse(copy.report().sourceVersion().nearest());
        progress.line(copy.report().sourceVersion().describeCopy(version));
        List<Profile> profiles = profiles(cluster.directory().scheduling(), version);
        schedulers = profiles.stream().map(Profile::schedulerName).toList();
        Assessment assessment = new Assessment(policy, Set.copyOf(schedulers));
        Source source = new Source(copy,
                request.poolLabel().isEmpty() ? NodeInfo.POOL_LABELS : List.of(request.poolLabel(), NodePool.LABEL));
        requireNodes(source);
        if (request.loseEach().isEmpty()) {
            Outcome outcome = rehearse("Applying the change", new Plan(source, scenario));
            return response(outcome, assessment.of(outcome));
        }
        Ranking.Result worst = progress.step("Screening each " + request.loseEach(),
                step -> new Ranking(source, request.loseEach(), assessment, profiles, new Random(SCREENING_SEED)))
                .run((name, selectors, refused) -> {
                    Outcome outcome = rehearse("Losing " + ControlCharacters.escape(name),
                            new Plan(source, scenario.onlyLosing(selectors)));
                    if (refused != null) {
                        refused.accept(Objects.requireNonNull(running).refusedWorkloads());
                    }
                    return outcome;
                });
        return response(worst.outcome(), worst.findings());
    }

    /** Without nodes no pod runs, so a change could break nothing that has worked before. */
    private void requireNodes(Source source) {
        boolean hasPods = !source.snapshot().controllers().isEmpty()
                || manifests.stream().anyMatch(manifest -> PodSpecs.pod(manifest.object()).has("spec"));
        if (hasPods && source.gaps().isModel() && source.snapshot().nodes().isEmpty()
                && scenario.addNodes().isEmpty()) {
            throw new UserError("the source has no Nodes, so no pod can run; add Nodes to it, or define a pool with"
                    + " --pools FILE and pass --add-nodes POOL=N");
        }
    }

    private Outcome rehearse(String title, Plan plan) throws IOException, InterruptedException {
        RunningCopy copy = progress.step("Starting the copy", step -> {
            close();
            return new RunningCopy(cluster.with(version), plan, !manifests.isEmpty(),
                    budget -> policy.assumes(Unknown.Kind.CONTROLLERS, "budget " + budget), schedulers,
                    Duration.ofMillis(request.waitMillis()));
        });
        running = copy;
        if (!manifests.isEmpty()) {
            copy.stage(copy.workspace(plan.source()), Change.applying(manifests, List.of(), originals));
        }
        return progress.step(title, step -> Rehearsal.run(plan, copy, step::detail));
    }

    private WhatIfResponse response(Outcome outcome, Findings findings) throws IOException {
        return new WhatIfResponse(findings.verdict().exitCode(),
                request.json() ? Json.of(findings) + "\n" : FindingsText.of(findings),
                request.command().isEmpty()
                        ? ""
                        : HtmlReport.of(findings, outcome.before(), outcome.after(), request.command()));
    }

    /** Stops the copy that runs. */
    @Override
    public void close() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
