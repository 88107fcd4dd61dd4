package io.myriad.whatif;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.importer.launch.ImportReport;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.Progress;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Place;
import io.myriad.throwaway.findings.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.check.format.Formats;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Revisions;
import io.myriad.whatif.input.Target;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.launch.WhatIfResponse;
import io.myriad.whatif.manifest.Originals;

/** One request of {@code check manifests}: reads its input, checks each variant, and formats the report. */
final class ManifestCheck {
    private final ManifestCheckRequest request;
    private final Cluster cluster;
    private final Cluster second;
    private final Helm helm;
    private final Progress progress;

    /**
     * @param second the cluster for fresh installations
     * @param environment the user's variables, for Helm
     */
    ManifestCheck(ManifestCheckRequest request, Cluster cluster, Cluster second, Map<String, String> environment,
            Progress progress) {
        this.request = request;
        this.cluster = cluster;
        this.second = second;
        this.helm = Helm.offline(environment, cluster.directory().root().resolve("input"));
        this.progress = progress;
    }

    WhatIfResponse answer() throws IOException, InterruptedException {
        List<Acceptance> acceptances = Code.acceptFile().read(request.accept());
        Optional<KubernetesVersion> chosen = KubernetesVersion.find(request.kubernetesVersion());
        Revisions revisions = new Revisions(request, helm, chosen.orElse(KubernetesVersion.LATEST));
        List<Variant> variants = progress.step("Reading the manifests", _ -> revisions.variants());
        Site.Rendering rendering = new Site.Rendering(helm, release(variants.getFirst().current()), request.namespace(),
                chosen.orElse(KubernetesVersion.LATEST));
        Originals originals = new Originals(request.targets().isEmpty() ? List.of() : objects(variants, rendering));
        Target target = Target.read(request.targets().stream().map(ImportSource::ofArguments).toList(), originals,
                progress);
        ImportReport imported = target.source().report();
        KubernetesVersion version = chosen.orElse(
                target.source().gaps().isModel() ? KubernetesVersion.LATEST : imported.sourceVersion().nearest());
        if (!target.source().gaps().isModel()) {
            progress.line(imported.text());
            progress.line(imported.sourceVersion().describeCopy(version));
        }
        Site.Settings settings = new Site.Settings(target, originals,
                new Site.Rendering(helm, rendering.release(), request.namespace(), version),
                Place.of(request.paths().getFirst()), Duration.ofMillis(request.waitMillis()));
        List<Report.Run> runs = new ArrayList<>();
        List<String> assumed = new ArrayList<>();
        for (Variant variant : variants) {
            VariantCheck.Result result = new VariantCheck(variant, settings, revisions, cluster, second, progress)
                    .run();
            runs.addAll(result.runs());
            assumed.addAll(result.assumed());
        }
        Report report = Report.of(runs, assumed, acceptances);
        return new WhatIfResponse(report.verdict().exitCode(), Formats.of(report, request.format()), "");
    }

    private String release(Content content) {
        return request.release().isEmpty() && content instanceof Content.Release release
                ? release.chart().name()
                : request.release();
    }

    /** Returns the objects of all revisions, so that their originals can be kept while the target is read. */
    private List<ObjectNode> objects(List<Variant> variants, Site.Rendering rendering)
            throws IOException, InterruptedException {
        List<ObjectNode> objects = new ArrayList<>();
        for (Content content : variants.stream()
                .flatMap(one -> Stream.concat(Stream.of(one.current()), Stream.ofNullable(one.old()))).toList()) {
            rendering.of(content, List.of()).manifests().forEach(manifest -> objects.add(manifest.object()));
        }
        return objects;
    }
}
