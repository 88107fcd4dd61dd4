package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;

/**
 * What an object of Flux or Argo CD installs.
 *
 * @param name the object, and the number of its source if it has several
 * @param origin the repository and its revision
 * @param serverSide whether the objects are applied on the server side, or replaced
 * @param lookup the other objects that were needed to find all this
 */
record Link(Manifest installer, String name, Recipe recipe, String namespace, String origin, boolean serverSide,
        Lookup lookup) {
    /** The kinds of other tools that install manifests. */
    private static final Set<String> OTHERS = Set.of("ResourceSet.fluxcd.controlplane.io",
            "FluxInstance.fluxcd.controlplane.io", "HelmRelease.helm.fluxcd.io", "HelmChart.helm.cattle.io",
            "HelmChartConfig.helm.cattle.io", "GitRepo.fleet.cattle.io", "Bundle.fleet.cattle.io",
            "App.kappctrl.k14s.io", "PackageInstall.packaging.carvel.dev", "Release.helm.crossplane.io",
            "Object.kubernetes.crossplane.io", "Subscription.operators.coreos.com", "RootSync.configsync.gke.io",
            "RepoSync.configsync.gke.io", "HelmChartProxy.addons.cluster.x-k8s.io",
            "ClusterProfile.config.projectsveltos.io", "ManifestWork.work.open-cluster-management.io");
    private static final Pattern FOLLOWED = Pattern
            .compile("(?m)^\\W*apiVersion\\W+(argoproj\\.io|(kustomize|helm)\\.toolkit\\.fluxcd\\.io)/");

    /** Returns what an object installs. Each link gets a lookup of its own. */
    static List<Link> allOf(Manifest object, Supplier<Lookup> lookups) {
        String kind = Key.of(object.object()).kind();
        return switch (kind) {
            case "Kustomization.kustomize.toolkit.fluxcd.io" ->
                List.of(new Flux(object, lookups.get()).kustomization());
            case "HelmRelease.helm.toolkit.fluxcd.io" -> List.of(new Flux(object, lookups.get()).release());
            case "Application.argoproj.io" -> new ArgoCd(object, lookups.get()).sources();
            case "ApplicationSet.argoproj.io" -> List.of(new ArgoCd(object, lookups.get()).set());
            default -> OTHERS.contains(kind)
                    ? List.of(opaque(object, "only the objects of Flux and Argo CD are followed", List.of(),
                            lookups.get()))
                    : List.of();
        };
    }

    /** Returns a link that is not followed, and that any change of the object's spec affects. */
    static Link opaque(Manifest object, String reason, List<Path> paths, Lookup lookup) {
        return new Link(object, name(object), new Recipe.Opaque(reason, object.object().path("spec").toString(), paths),
                "", "", false, lookup);
    }

    static String name(Manifest object) {
        return Key.of(object.object()).toString();
    }

    /** Whether a text or a template seems to have an object of Flux or Argo CD. */
    static boolean occursIn(String text) {
        return (text.contains("argoproj.io/") || text.contains("fluxcd.io/")) && FOLLOWED.matcher(text).find();
    }
}
