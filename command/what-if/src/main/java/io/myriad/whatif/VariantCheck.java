package io.myriad.whatif;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.myriad.files.ControlCharacters;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.check.ApplyLimit;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Comparison;
import io.myriad.whatif.check.Dependencies;
import io.myriad.whatif.check.Deployment;
import io.myriad.whatif.check.DeploymentFindings;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.manifest.Charts;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Sops;
import io.myriad.whatif.repository.Revisions;

/** Installs the old revision with one set of values and upgrades it, and installs a new chart afresh in a second cluster. */
final class VariantCheck {
    private final Variant variant;
    private final Site.Settings settings;
    private final Revisions revisions;
    private final Cluster cluster;
    private final Cluster second;
    private final Progress progress;
    private final boolean defaultNodes;
    private final List<Manifest> objects = new ArrayList<>();
    private final List<Report.Run> runs = new ArrayList<>();

    /**
     * @param assumed the objects that are taken to exist elsewhere
     * @param objects those of both revisions
     */
    record Result(List<Report.Run> runs, List<String> assumed, List<Manifest> objects) {}

    /**
     * The new revision.
     *
     * @param removed the objects that only the old one has
     */
    private record Step(Site.Rendered revision, Dependencies dependencies, List<Manifest> removed) {
        Deployment on(Site site) throws InterruptedException {
            return site.deploy(revision, dependencies, removed, List.of());
        }
    }

    VariantCheck(Variant variant, Site.Settings settings, Revisions revisions, Cluster cluster, Cluster second,
            Progress progress) {
        this.variant = variant;
        this.settings = settings;
        this.revisions = revisions;
        this.cluster = cluster;
        this.second = second;
        this.progress = progress;
        this.defaultNodes = settings.target().defaultNodes();
    }

    Result run() throws IOException, InterruptedException {
        try (Site site = progress.step("Starting a cluster", _ -> new Site(cluster, settings))) {
            site.settle();
            Content oldContent = variant.old();
            Site.Rendered old = oldContent == null ? null : site.render(oldContent);
            Step step = step(site.render(variant.current()), old == null ? List.of() : old.manifests());
            if (old == null) {
                addInstallation(step, perform("Installing", _ -> step.on(site)),
                        new Comparison(List.of(), false, Set.of(), defaultNodes),
                        variant.obstacle());
            } else if (oldContent instanceof Content.Release) {
                upgradeAndInstall(site, old, step);
            } else {
                upgrade(site, old, step);
            }
            Stream<String> encrypted = variant.current() instanceof Content.Plain plain
                    ? plain.manifests().stream().filter(Sops::isEncrypted)
                            .map(secret -> "the values of Secret " + secret.name())
                    : Stream.empty();
            return new Result(runs, Stream.concat(step.dependencies.assumptions().stream(), encrypted).toList(),
                    objects);
        }
    }

    private void upgradeAndInstall(Site site, Site.Rendered old, Step step) throws IOException, InterruptedException {
        FutureTask<Deployment> fresh = new FutureTask<>(() -> installAfresh(step));
        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            try {
                // Two copies of a real cluster might not fit into the memory together.
                if (settings.target().source().gaps().isModel()) {
                    background.execute(fresh);
                }
                Comparison comparison = upgrade(site, old, step);
                site.close();
                addInstallation(step, perform("Installing afresh", _ -> result(fresh)), comparison,
                        comparison.obstacle());
            } finally {
                fresh.cancel(true);
            }
        }
    }

    private Step step(Site.Rendered current, List<Manifest> previous) {
        Set<Key> kept = Dependencies.keys(current.manifests());
        List<Manifest> removed = previous.stream()
                .filter(manifest -> current.failure().isEmpty() && !manifest.name().isEmpty()
                        && !kept.contains(Key.of(manifest.object()))
                        && (current.content() instanceof Content.Plain
                                ? !Hooks.isOne(manifest.object())
                                : Charts.isDeletedWhenRemoved(manifest)))
                .toList();
        return new Step(current, dependencies(current.manifests(), previous, removed), removed);
    }

    private Dependencies dependencies(List<Manifest> current, List<Manifest> previous, List<Manifest> removed) {
        return Dependencies.of(current, previous, removed, settings.rendering().namespace(),
                settings.target().source());
    }

    /** Installs the old revision, and upgrades it if that succeeds. */
    private Comparison upgrade(Site site, Site.Rendered old, Step step) throws IOException, InterruptedException {
        Deployment installed = perform("Installing " + revisions.oldName(), _ -> site.deploy(old,
                dependencies(old.manifests(), old.manifests(), List.of()), List.of(), step.revision.manifests()));
        objects.addAll(installed.manifests());
        Comparison comparison = new Comparison(DeploymentFindings.of(installed, defaultNodes),
                installed.helm().succeeded(), Comparison.edited(old.manifests(), step.revision.manifests()),
                defaultNodes);
        if (comparison.oldInstalled()) {
            site.keep(installed);
            Deployment upgraded = perform("Upgrading", _ -> step.on(site));
            add(runName("upgrade", " from " + revisions.oldName()), true, upgraded, comparison.of(upgraded, true));
        }
        return comparison;
    }

    private Deployment installAfresh(Step step) throws IOException, InterruptedException {
        try (Site site = new Site(second, settings)) {
            site.settle();
            return step.on(site);
        }
    }

    /** Runs a task unless another thread has started it, and returns its result. */
    private static Deployment result(FutureTask<Deployment> task) throws IOException, InterruptedException {
        task.run();
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    /** @param obstacle why no upgrade was checked; empty if one was, or no old revision was named */
    private void addInstallation(Step step, Deployment installed, Comparison comparison, String obstacle) {
        // A chart that has never rendered probably lacks a value, which is no finding.
        if (!comparison.oldInstalled() && !step.revision.failure().isEmpty() && !installed.helm().succeeded()) {
            throw new UserError(step.revision.failure());
        }
        List<Finding> findings = new ArrayList<>(comparison.of(installed, false));
        if (!obstacle.isEmpty()) {
            findings.add(new Finding(Finding.Severity.WARNING, Code.FIRST_INSTALLATION, "", settings.input(),
                    revisions.shown("the old revision cannot be installed: " + obstacle)));
        }
        add(runName(comparison.oldInstalled() ? "fresh installation" : "first installation", ""), false, installed,
                findings);
    }

    private Deployment perform(String title, Progress.Work<Deployment> work) throws IOException, InterruptedException {
        return progress.step(ControlCharacters.escape(Variant.runName(title, "", variant.name().isEmpty()
                ? ""
                : " (" + variant.name() + ")", variant.values())), work);
    }

    private String runName(String action, String origin) {
        return Variant.runName(action, variant.name(), origin, variant.values());
    }

    private void add(String name, boolean upgrade, Deployment deployment, List<Finding> findings) {
        objects.addAll(deployment.manifests());
        boolean serverSide = !(variant.current() instanceof Content.Plain plain) || plain.serverSide();
        runs.add(new Report.Run(
                name, upgrade, !upgrade && !runs.isEmpty(), deployment.outcome().review().changes().stream()
                        .map(one -> new ObjectChange(one.object(), revisions.shown(one.place()), one.result(),
                                one.cause(),
                                one.possiblyRemoved()))
                        .toList(),
                Stream.concat(findings.stream().map(finding -> variant.guessed().test(finding.place())
                        ? finding.withGuessedValues()
                        : finding), serverSide ? Stream.empty() : ApplyLimit.findings(deployment)).toList()));
    }
}
