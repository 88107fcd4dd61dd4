package io.myriad.whatif;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.files.ControlCharacters;
import io.myriad.files.TextFile;
import io.myriad.importer.copy.Key;
import io.myriad.importer.launch.ImportReport;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.check.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Comparison;
import io.myriad.whatif.check.Dependencies;
import io.myriad.whatif.check.Deployment;
import io.myriad.whatif.check.DeploymentFindings;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.check.format.Formats;
import io.myriad.whatif.input.AcceptFile;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Revisions;
import io.myriad.whatif.input.Target;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.launch.WhatIfResponse;
import io.myriad.whatif.manifest.Charts;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Originals;

/** One request of {@code check manifests}: installs the old revision, upgrades it, and installs a new chart afresh. */
final class ManifestCheck {
    private final ManifestCheckRequest request;
    private final Cluster cluster;
    private final Helm helm;
    private final Progress progress;
    private final List<Report.Run> runs = new ArrayList<>();
    private final List<String> assumed = new ArrayList<>();

    /** @param environment the user's variables, for Helm */
    ManifestCheck(ManifestCheckRequest request, Cluster cluster, Map<String, String> environment, Progress progress) {
        this.request = request;
        this.cluster = cluster;
        this.helm = Helm.offline(environment, cluster.directory().root().resolve("input"));
        this.progress = progress;
    }

    WhatIfResponse answer() throws IOException, InterruptedException {
        List<Acceptance> acceptances = request.accept().isEmpty()
                ? List.of()
                : AcceptFile.parse(request.accept(), TextFile.read(Path.of(request.accept())));
        Optional<KubernetesVersion> chosen = KubernetesVersion.find(request.kubernetesVersion());
        Revisions revisions = new Revisions(request, helm, chosen.orElse(KubernetesVersion.LATEST));
        List<Variant> variants = progress.step("Reading the manifests", _ -> revisions.variants());
        Site.Rendering rendering = new Site.Rendering(helm, release(variants.getFirst().current()), request.namespace(),
                chosen.orElse(KubernetesVersion.LATEST));
        Originals originals = new Originals(request.targets().isEmpty() ? List.of() : objects(variants, rendering));
        Target target = Target.read(request.targets().stream().map(ImportSource::ofArguments).toList(), originals, progress);
        ImportReport imported = target.source().report();
        KubernetesVersion version = chosen.orElse(target.source().gaps().isModel() ? KubernetesVersion.LATEST : imported.sourceVersion().nearest());
        if (!target.source().gaps().isModel()) {
            progress.line(imported.text());
            progress.line(imported.sourceVersion().describeCopy(version));
        }
        Site.Settings settings = new Site.Settings(cluster.with(version), target, originals,
                new Site.Rendering(helm, rendering.release(), request.namespace(), version),
                Place.of(request.paths().getFirst()), Duration.ofMillis(request.waitMillis()));
        for (Variant variant : variants) {
            new Pair(variant, settings, revisions).check();
        }
        Report report = Report.of(runs, assumed, acceptances);
        return new WhatIfResponse(report.verdict().exitCode(), Formats.of(report, request.format()), "");
    }

    private String release(Content content) {
        return request.release().isEmpty() && content instanceof Content.Release release ? release.chart().name() : request.release();
    }

    /** Returns the objects of all revisions, so that their originals can be kept while the target is read. */
    private List<ObjectNode> objects(List<Variant> variants, Site.Rendering rendering) throws IOException, InterruptedException {
        List<ObjectNode> objects = new ArrayList<>();
        for (Content content : variants.stream().flatMap(one -> Stream.concat(Stream.of(one.current()), Stream.ofNullable(one.old()))).toList()) {
            rendering.of(content, List.of()).manifests().forEach(manifest -> objects.add(manifest.object()));
        }
        return objects;
    }

    /** The check of one variant. */
    private final class Pair {
        private final Variant variant;
        private final Site.Settings settings;
        private final boolean defaultNodes;
        private final Revisions revisions;
        private final String suffix;

        Pair(Variant variant, Site.Settings settings, Revisions revisions) {
            this.variant = variant;
            this.settings = settings;
            this.defaultNodes = settings.target().defaultNodes();
            this.revisions = revisions;
            this.suffix = variant.values().isEmpty() ? "" : " with " + variant.values();
        }

        void check() throws IOException, InterruptedException {
            Site site = progress.step("Starting a cluster", _ -> new Site(settings));
            try {
                site.settle();
                Content oldContent = variant.old();
                Site.Rendered current = site.render(variant.current());
                Site.Rendered old = oldContent == null ? null : site.render(oldContent);
                List<Manifest> previous = old == null ? List.of() : old.manifests();
                Set<Key> kept = Dependencies.keys(current.manifests());
                List<Manifest> removed = previous.stream().filter(manifest -> !kept.contains(Key.of(manifest.object()))
                        && current.failure().isEmpty() && !manifest.name().isEmpty() && Charts.isDeletedWhenRemoved(manifest)).toList();
                Dependencies dependencies = Dependencies.of(current.manifests(), previous, removed, request.namespace(), settings.target().source());
                assumed.addAll(dependencies.assumptions());
                Comparison comparison = new Comparison(List.of(), false, defaultNodes);
                String obstacle = variant.obstacle();
                if (old != null) {
                    Deployment installed = deploy("Installing " + revisions.oldName(), site, old,
                            Dependencies.of(previous, previous, List.of(), request.namespace(), settings.target().source()), List.of(), current.manifests());
                    List<Finding> findings = DeploymentFindings.of(installed, defaultNodes);
                    comparison = new Comparison(findings, installed.helm().succeeded(), defaultNodes);
                    if (installed.helm().succeeded()) {
                        site.keep(installed);
                        Deployment upgraded = deploy("Upgrading", site, current, dependencies, removed, List.of());
                        add("upgrade from " + revisions.oldName(), true, upgraded, comparison.of(upgraded, true));
                        if (!upgraded.isOfChart()) {
                            return;
                        }
                    } else {
                        obstacle = findings.stream().filter(finding -> finding.severity() == Finding.Severity.PROBLEM)
                                .map(finding -> (finding.object().isEmpty() ? "" : finding.object() + ": ") + finding.cause()).findFirst().orElse("Helm did not finish");
                    }
                    site.close();
                    site = progress.step("Starting another cluster", _ -> new Site(settings));
                    site.settle();
                }
                install(site, current, dependencies, removed, comparison, obstacle);
            } finally {
                site.close();
            }
        }

        /** @param obstacle why no upgrade was checked; empty if one was, or no old revision was named */
        private void install(Site site, Site.Rendered current, Dependencies dependencies, List<Manifest> removed,
                Comparison comparison, String obstacle) throws IOException, InterruptedException {
            Deployment fresh = deploy("Installing afresh", site, current, dependencies, removed, List.of());
            if (!comparison.oldInstalled() && !current.failure().isEmpty() && !fresh.helm().succeeded()) {
                throw new UserError(current.failure());
            }
            List<Finding> findings = new ArrayList<>(comparison.of(fresh, false));
            if (!obstacle.isEmpty()) {
                findings.add(new Finding(Finding.Severity.WARNING, Code.FIRST_INSTALLATION, "", settings.input(),
                        revisions.shown("the old revision cannot be installed: " + obstacle)));
            }
            add(comparison.oldInstalled() ? "fresh installation" : "first installation", false, fresh, findings);
        }

        private Deployment deploy(String title, Site site, Site.Rendered revision, Dependencies dependencies,
                List<Manifest> removed, List<Manifest> next) throws IOException, InterruptedException {
            return progress.step(ControlCharacters.escape(title + suffix), _ -> site.deploy(revision, dependencies, removed, next));
        }

        private void add(String name, boolean upgrade, Deployment deployment, List<Finding> findings) {
            runs.add(new Report.Run(name + suffix, upgrade, deployment.outcome().review().changes().stream()
                    .map(one -> new ObjectChange(one.object(), revisions.shown(one.place()), one.result(), one.cause(), one.possiblyRemoved()))
                    .toList(), findings));
        }
    }
}
