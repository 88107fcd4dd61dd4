package io.myriad.whatif;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.importer.launch.ImportReport;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.findings.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.check.format.Formats;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Target;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.launch.WhatIfResponse;
import io.myriad.whatif.manifest.NodeLabels;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.repository.Revisions;
import io.myriad.whatif.repository.Selection;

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
        Revisions revisions = new Revisions(request, helm.scratch());
        Selection selection = progress.step("Reading the manifests",
                _ -> new Selection(revisions, helm, chosen.orElse(KubernetesVersion.LATEST)));
        if (!selection.variants().isEmpty()) {
            check(selection, revisions, chosen);
        }
        Report report = selection.report(acceptances);
        return new WhatIfResponse(report.verdict().exitCode(),
                Formats.of(report, request.format(), selection::changedLine), "");
    }

    private void check(Selection selection, Revisions revisions, Optional<KubernetesVersion> chosen)
            throws IOException, InterruptedException {
        Originals originals = new Originals(request.targets().isEmpty()
                ? List.of()
                : objects(selection.variants(), chosen.orElse(KubernetesVersion.LATEST)));
        Target target = Target.read(sources(), originals, List.of(), progress);
        ImportReport imported = target.source().report();
        KubernetesVersion version = chosen.orElse(
                target.source().gaps().isModel() ? KubernetesVersion.LATEST : imported.sourceVersion().nearest());
        if (!target.source().gaps().isModel()) {
            progress.line(imported.text());
            progress.line(imported.sourceVersion().describeCopy(version));
        }
        for (Variant variant : selection.variants()) {
            Site.Rendering rendering = rendering(variant, version);
            List<SortedMap<String, String>> labels = assumedLabels(variant, rendering, target);
            Site.Settings settings = new Site.Settings(
                    labels.isEmpty() ? target : Target.read(sources(), new Originals(List.of()), labels, progress),
                    originals, rendering, variant.place(), Duration.ofMillis(request.waitMillis()),
                    kind -> revisions.definition(kind, variant.place()));
            try {
                VariantCheck.Result result = new VariantCheck(variant, settings, revisions, cluster, second, progress)
                        .run();
                selection.checked(variant, result.runs(), Stream.concat(result.assumed().stream(),
                        labels.stream().flatMap(kind -> kind.entrySet().stream()).map(label -> "Nodes with " + label))
                        .toList(), result.objects());
            } catch (UserError e) {
                selection.failed(variant, e);
            }
        }
    }

    private List<ImportSource> sources() {
        return request.targets().stream().map(ImportSource::ofArguments).toList();
    }

    private Site.Rendering rendering(Variant variant, KubernetesVersion version) {
        return new Site.Rendering(helm, variant.release(), variant.namespace(), version);
    }

    /** The old revision runs in the real cluster, which therefore has the nodes that it selects. */
    private static List<SortedMap<String, String>> assumedLabels(Variant variant, Site.Rendering rendering,
            Target target) throws IOException, InterruptedException {
        Content old = variant.old();
        return old == null || !target.defaultNodes() || !target.source().gaps().isModel()
                ? List.of()
                : NodeLabels.lacking(rendering.of(old, List.of()).manifests(),
                        target.source().snapshot().nodes().values().stream().map(NodeInfo::labels).toList());
    }

    /** Returns the objects of all revisions, so that their originals can be kept while the target is read. */
    private List<ObjectNode> objects(List<Variant> variants, KubernetesVersion version)
            throws IOException, InterruptedException {
        List<ObjectNode> objects = new ArrayList<>();
        for (Variant variant : variants) {
            for (Content content : Stream.concat(Stream.of(variant.current()), Stream.ofNullable(variant.old()))
                    .toList()) {
                rendering(variant, version).of(content, List.of()).manifests()
                        .forEach(manifest -> objects.add(manifest.object()));
            }
        }
        return objects;
    }
}
