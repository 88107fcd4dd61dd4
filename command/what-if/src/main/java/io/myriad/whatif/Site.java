package io.myriad.whatif;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Rehearsal;
import io.myriad.whatif.change.Scenario;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.check.Dependencies;
import io.myriad.whatif.check.Deployment;
import io.myriad.whatif.copy.Change;
import io.myriad.whatif.copy.HelmRelease;
import io.myriad.whatif.copy.LiveObjects;
import io.myriad.whatif.copy.Provisions;
import io.myriad.whatif.copy.RunningCopy;
import io.myriad.whatif.copy.Workspace;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Target;
import io.myriad.whatif.manifest.Definitions;
import io.myriad.whatif.manifest.HelmResult;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.manifest.Sops;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.verdict.Assessment;
import io.myriad.whatif.verdict.Policy;

/** A throwaway cluster like the target, into which one revision is installed and may then be upgraded. */
final class Site implements AutoCloseable {
    private static final String SCHEDULER = "default-scheduler";

    /**
     * What all sites of a check share.
     *
     * @param originals the target's objects that the revisions have too
     * @param input the place of findings that concern no single manifest
     * @param limit the time limit of each step
     * @param definitions finds the definition of a kind elsewhere in the repository
     */
    record Settings(Target target, Originals originals, Rendering rendering,
            Place input, Duration limit, Function<String, Optional<Manifest>> definitions) {}

    /** How charts are rendered. */
    record Rendering(Helm helm, String release, String namespace, KubernetesVersion version) {
        /**
         * Returns a revision with the objects that a deployment has, as far as they are known without a cluster.
         *
         * @param apiVersions those that the cluster serves
         */
        Rendered of(Content content, List<String> apiVersions) throws IOException, InterruptedException {
            try {
                List<Manifest> all = switch (content) {
                    case Content.Plain plain -> plain.manifests();
                    case Content.Release(Chart chart, List<String> values) -> chart.render(helm, release,
                            Stream.of(Stream.of("--namespace=" + namespace, "--kube-version=" + version.gitVersion()),
                                    apiVersions.stream().map(one -> "--api-versions=" + one), values.stream())
                                    .flatMap(flags -> flags).toList());
                };
                return new Rendered(content,
                        all.stream().filter(manifest -> !Hooks.isSkipped(manifest.object())).map(Sops::withPlaceholders)
                                .toList(),
                        "");
            } catch (UserError e) {
                // The chart may need the cluster for a lookup, so Helm's real run decides.
                return new Rendered(content, List.of(), String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * A revision with its objects.
     *
     * @param failure why a chart cannot be rendered without a cluster; empty if it can
     */
    record Rendered(Content content, List<Manifest> manifests, String failure) {}

    private final Settings settings;
    private final RunningCopy copy;
    private final HelmRelease release;
    private final Set<String> undefined = new HashSet<>();
    private boolean closed;
    private Source state;
    private Originals originals;

    /** Starts the cluster. */
    Site(Cluster cluster, Settings settings) throws IOException, InterruptedException {
        this.settings = settings;
        this.state = settings.target.source();
        this.originals = settings.originals;
        this.copy = new RunningCopy(cluster.with(settings.rendering.version), new Plan(state, Scenario.NONE), true,
                _ -> false, List.of(SCHEDULER),
                settings.limit);
        this.release = new HelmRelease(
                settings.rendering.helm.on(cluster.directory().pki().kubeconfig(Pki.Identity.SUPER_ADMIN)),
                settings.rendering.release, settings.rendering.namespace, settings.limit);
    }

    /** Waits until the target's own objects have settled. Nodes alone can start while a revision is deployed. */
    void settle() throws InterruptedException {
        if (!settings.target.hasObjects()) {
            return;
        }
        try {
            copy.settle();
            copy.workspace(state).objects().awaitEstablished(
                    state.objects(Key.DEFINITION).map(definition -> new Manifest("--cluster", definition.copy()))
                            .toList());
        } catch (Settling.TimeoutException e) {
            throw new UserError("before any deployment, " + e.getMessage() + "; raise --wait", e);
        }
    }

    /** Returns the objects that a revision has in this cluster, each with a namespace exactly if its kind has namespaces. */
    Rendered render(Content content) throws IOException, InterruptedException {
        LiveObjects objects = copy.workspace(state).objects();
        Rendered rendered = settings.rendering.of(content, objects.apiVersions());
        List<Manifest> found = found(rendered.manifests.stream().map(Manifest::type).distinct()
                .filter(new Provisions(copy.workspace(state))::lacks).toList()).toList();
        // The definitions tell which kinds have namespaces.
        List<Manifest> scoped = objects.scoped(Stream.concat(found.stream(), rendered.manifests.stream()).toList(),
                settings.rendering.namespace);
        return new Rendered(content, scoped.subList(found.size(), scoped.size()), rendered.failure);
    }

    /** Returns the definitions that the repository has for these kinds. */
    private Stream<Manifest> found(List<GroupVersionKind> kinds) {
        return kinds.stream().map(Key::kindName).distinct().flatMap(kind -> settings.definitions.apply(kind).stream());
    }

    /**
     * Deploys a revision, after creating what it expects from elsewhere.
     *
     * @param removed the objects that only the old revision has
     * @param next the revision that follows; its objects get no placeholders, since it could not take them over
     */
    Deployment deploy(Rendered revision, Dependencies dependencies, List<Manifest> removed, List<Manifest> next)
            throws InterruptedException {
        Workspace workspace = copy.workspace(state);
        Provisions provisions = new Provisions(workspace);
        Map<Key, Set<String>> placeholders = dependencies.placeholders();
        Set<Key> later = Dependencies.keys(next);
        placeholders.keySet().removeIf(key -> later.contains(key) && !key.kind().equals("Namespace"));
        boolean isChart = revision.content instanceof Content.Release;
        if (isChart) {
            placeholders.putIfAbsent(new Key("Namespace", "", settings.rendering.namespace), Set.of());
        }
        provisions.placeholders(placeholders);
        provisions.define(definitions(provisions, revision.manifests, next));
        copy.stage(workspace, revision.content instanceof Content.Release(Chart chart, List<String> values)
                ? release.change(chart, values, revision.manifests, removed, originals)
                : Change.applying(revision.manifests, removed, originals));
        Outcome outcome = Rehearsal.deploy(new Plan(state, Scenario.NONE), copy);
        HelmResult helm = release.result();
        return new Deployment(isChart && helm.succeeded() ? release.deployed() : revision.manifests, outcome,
                new Assessment(Policy.of(List.of(), false), Set.of(SCHEDULER)).of(outcome), isChart, helm, dependencies,
                Set.copyOf(undefined), settings.input);
    }

    /** Returns a definition for each kind that has none: that of the next revision or the repository, or a stand-in. */
    private List<Manifest> definitions(Provisions provisions, List<Manifest> manifests, List<Manifest> next) {
        Set<String> defined = manifests.stream().filter(Definitions::isOne).map(Definitions::kind)
                .collect(Collectors.toSet());
        Map<String, List<GroupVersionKind>> missing = manifests.stream().map(Manifest::type).distinct()
                .filter(kind -> !defined.contains(Key.kindName(kind)) && provisions.lacks(kind))
                .collect(Collectors.groupingBy(Key::kindName));
        next.stream().map(Manifest::type).forEach(kind -> missing.computeIfPresent(Key.kindName(kind),
                (_, versions) -> Stream.concat(versions.stream(), Stream.of(kind)).distinct().toList()));
        List<Manifest> definitions = new ArrayList<>();
        missing.forEach((kind, versions) -> next.stream()
                .filter(one -> Definitions.isOne(one) && Definitions.kind(one).equals(kind))
                .findFirst().map(Manifest::copy).ifPresentOrElse(definition -> {
                    release.own(definition.object());
                    definitions.add(definition);
                }, () -> definitions.add(found(versions).findFirst()
                        .filter(definition -> Definitions.serves(definition, versions)).orElseGet(() -> {
                            undefined.add(kind);
                            return Definitions.standIn(versions);
                        }))));
        return definitions;
    }

    /** Makes a deployment the starting point of the next one. */
    void keep(Deployment deployment) {
        LiveObjects objects = copy.workspace(state).objects();
        Set<Workload> failed = Stream.of(ObjectChange.Result.REFUSED, ObjectChange.Result.NOT_APPLIED)
                .flatMap(deployment.outcome().review()::with).map(ObjectChange::object).collect(Collectors.toSet());
        List<Manifest> stored = deployment.manifests().stream()
                .filter(one -> !failed.contains(new Workload(one.kind(), one.namespace(), one.name()))).toList();
        originals = originals.after(stored.stream().map(Manifest::object).toList());
        state = state.including(stored.stream().filter(one -> Source.isIncluded(one.object()))
                .flatMap(one -> objects.find(one).stream()).toList());
    }

    /** Stops the cluster, unless it has been stopped. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            copy.close();
        }
    }
}
