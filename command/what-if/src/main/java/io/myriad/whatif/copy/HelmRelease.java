package io.myriad.whatif.copy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.importer.copy.Hooks;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Invocation;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.manifest.Charts;
import io.myriad.whatif.manifest.HelmResult;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.manifest.Refusals;

/** A release that the user's Helm installs in a copy, and upgrades. */
public final class HelmRelease {
    /** How long Helm runs before the copy is checked for a hook that cannot start. */
    private static final Duration HOOK_CHECK_INTERVAL = Duration.ofMillis(500);

    private final Helm helm;
    private final String name;
    private final String namespace;
    private final Duration limit;
    /** The objects of the last successful deployment; null before the installation. */
    private @Nullable List<Manifest> deployed;
    private HelmResult result = HelmResult.NONE;

    /** @param limit the time limit of one run of Helm */
    public HelmRelease(Helm helm, String name, String namespace, Duration limit) {
        this.helm = helm;
        this.name = name;
        this.namespace = namespace;
        this.limit = limit;
    }

    /** Returns the result of the last deployment. */
    public HelmResult result() {
        return result;
    }

    /** Returns the objects of the last successful deployment. */
    public List<Manifest> deployed() {
        return Objects.requireNonNullElse(deployed, List.of());
    }

    /** Marks an object as one of this release, so that Helm takes it over. */
    public void own(ObjectNode object) {
        ObjectNode metadata = object.withObjectProperty("metadata");
        metadata.withObjectProperty("labels").put("app.kubernetes.io/managed-by", "Helm");
        metadata.withObjectProperty("annotations").put("meta.helm.sh/release-name", name)
                .put("meta.helm.sh/release-namespace", namespace);
    }

    /**
     * Returns the installation of a chart, or the upgrade to it.
     *
     * @param values Helm's flags for values
     * @param expected the objects that the chart has without a cluster
     * @param removed those of the previous revision that it lacks
     */
    public Change change(Chart chart, List<String> values, List<Manifest> expected, List<Manifest> removed,
            Originals originals) {
        return new Change(expected, removed, originals,
                (copy, ledger) -> new Run(copy, ledger, chart, expected, originals).deploy(values));
    }

    /** One installation or upgrade. */
    private final class Run {
        private final Workspace copy;
        private final LiveObjects objects;
        private final Ledger ledger;
        private final Chart chart;
        private final List<Manifest> expected;
        private final Originals originals;
        private final boolean upgrade = deployed != null;
        private final Map<Key, ObjectNode> before = new HashMap<>();

        Run(Workspace copy, Ledger ledger, Chart chart, List<Manifest> expected, Originals originals) {
            this.copy = copy;
            this.objects = copy.objects();
            this.ledger = ledger;
            this.chart = chart;
            this.expected = expected;
            this.originals = originals;
        }

        void deploy(List<String> values) throws IOException, InterruptedException {
            result = HelmResult.NONE;
            List<String> arguments = new ArrayList<>(
                    List.of(upgrade ? "upgrade" : "install", "--namespace=" + namespace,
                            "--timeout=" + (limit.toSeconds() + 1) + "s", "--output=json"));
            // Helm would download the schemas only to learn that the server validates fields itself.
            arguments.add("--disable-openapi-validation");
            // Server-side apply would meet conflicts with the owners that the import has left, or has not.
            if (adopt() && helm.appliesOnServer()) {
                arguments.add("--server-side=false");
            }
            arguments.addAll(values);
            arguments.addAll(List.of("--", name, chart.built().toString()));
            expected.forEach(manifest -> copy.references().applied(manifest.object()));
            Stream.concat(deployed().stream(), expected.stream()).forEach(
                    manifest -> before.computeIfAbsent(Key.of(manifest.object()),
                            _ -> objects.find(manifest).orElse(null)));
            try (Invocation run = helm.start(arguments)) {
                if (isStuck(run)) {
                    result = new HelmResult("", true, List.of());
                    record(expected);
                    return;
                }
                objects.refresh();
                List<String> warnings = HelmResult.warnings(run.errors());
                if (run.succeeds()) {
                    List<Manifest> actual = objectsOf(JsonMapper.shared().readTree(run.output()));
                    record(actual);
                    deployed = actual;
                    result = new HelmResult("", false, warnings);
                } else {
                    finishWithoutHelm(run.cause(), warnings);
                }
            }
        }

        /**
         * Brings the objects that the target already has to the state of their manifests, and gives them to the release.
         * Returns whether there are any, apart from Namespaces.
         */
        private boolean adopt() throws InterruptedException {
            Set<Key> own = deployed().stream().map(manifest -> Key.of(manifest.object())).collect(Collectors.toSet());
            List<Manifest> existing = expected.stream().filter(manifest -> {
                Key key = Key.of(manifest.object());
                return !own.contains(key) && !Hooks.isOne(manifest.object()) && !Charts.isInstalledOnce(manifest)
                        && (key.kind().equals("Namespace") || copy.source().has(key) || copy.source().isAssumed(key))
                        && objects.find(manifest).isPresent();
            }).toList();
            // The import has replaced the values of Secrets, so Helm's values could not be written to an immutable one.
            List<Manifest> replaced = existing.stream().filter(manifest -> manifest.kind().equals("Secret")
                    && objects.find(manifest).orElseThrow().path("immutable").asBoolean(false)).toList();
            // Secrets are left to Helm, since a chart usually generates their values unless a lookup finds them.
            new Applier(copy, originals, ledger, false)
                    .apply(existing.stream().filter(manifest -> !manifest.kind().equals("Secret")).toList());
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            own(patch);
            for (Manifest manifest : existing) {
                ApiPath path = objects.path(manifest).orElseThrow();
                if (replaced.contains(manifest)) {
                    copy.client().delete(path, DeleteOptions.DEFAULT);
                } else if (objects.find(manifest).isPresent()) {
                    copy.client().patch(path, PatchType.MERGE, patch);
                }
            }
            return existing.stream().anyMatch(manifest -> !manifest.kind().equals("Namespace"));
        }

        /** Waits until Helm ends, or waits for a hook whose pod will never start. Returns whether it does the latter. */
        private boolean isStuck(Invocation run) throws InterruptedException {
            long startNanos = System.nanoTime();
            while (!run.endsWithin(HOOK_CHECK_INTERVAL)) {
                if (System.nanoTime() - startNanos > limit.toNanos()) {
                    result = new HelmResult("", true, List.of());
                    throw new Settling.TimeoutException(limit);
                }
                Set<Workload> waiting = waitingHooks(copy.snapshots().get());
                if (!waiting.isEmpty() && !Collections.disjoint(waiting, waitingHooks(copy.settling().settle()))
                        && !run.endsWithin(Duration.ZERO)) {
                    return true;
                }
            }
            return false;
        }

        private Set<Workload> waitingHooks(ClusterSnapshot state) {
            return PendingGroup.of(state).stream().map(PendingGroup::workload)
                    .filter(workload -> Set.of("Job", "Pod").contains(workload.kind()))
                    .filter(workload -> Optional.ofNullable(copy.client()
                            .find(ApiPath.of(workload.kind().equals("Job") ? Resources.JOBS : Resources.PODS)
                                    .in(workload.namespace()).named(workload.name())))
                            .filter(Hooks::isOne).isPresent())
                    .collect(Collectors.toSet());
        }

        /** Returns the objects of Helm's description of the release, which lacks those of the directory crds. */
        private List<Manifest> objectsOf(JsonNode release) {
            String hooks = release.path("hooks").valueStream().map(hook -> "\n---\n# Source: "
                    + hook.path("path").asString("") + "\n" + hook.path("manifest").asString(""))
                    .collect(Collectors.joining());
            return objects.scoped(Stream.concat(expected.stream().filter(Charts::isInstalledOnce),
                    chart.parse(release.path("manifest").asString("") + hooks).stream()).toList(), namespace);
        }

        /** Applies the objects one by one, which shows all that are refused, with their fields, and what the others do. */
        private void finishWithoutHelm(String failure, List<String> warnings) throws InterruptedException {
            // Without a cluster, Helm offers a chart the API versions that have been removed, and finds no existing Secret.
            List<Manifest> remaining = expected.stream()
                    .filter(manifest -> !(upgrade && Charts.isInstalledOnce(manifest))
                            && (!Hooks.isOne(manifest.object()) || Charts.runs(manifest, upgrade))
                            && (objects.resource(manifest.type()) != null || failure.contains(manifest.kind())
                                    || !copy.source().knowsKindsOf(manifest.type().group())))
                    .filter(manifest -> !manifest.kind().equals("Secret") || failure.contains(manifest.name())
                            || objects.find(manifest).isEmpty())
                    .toList();
            Ledger attempt = ledger.blank();
            new Applier(copy, originals, attempt, false).apply(remaining);
            List<ObjectChange> refused = attempt.changes().stream()
                    .filter(change -> change.result() == ObjectChange.Result.REFUSED).toList();
            refused.forEach(ledger::add);
            record(expected);
            result = new HelmResult(failure, expected.isEmpty(), warnings);
        }

        /** Compares the objects with their earlier state. */
        private void record(List<Manifest> manifests) {
            Set<Workload> known = ledger.changes().stream().map(ObjectChange::object).collect(Collectors.toSet());
            Map<Key, Manifest> previous = new LinkedHashMap<>();
            deployed().forEach(manifest -> previous.put(Key.of(manifest.object()), manifest));
            for (Manifest manifest : manifests) {
                Manifest old = previous.remove(Key.of(manifest.object()));
                if (known.add(new Workload(manifest.kind(), manifest.namespace(), manifest.name()))) {
                    try {
                        effect(manifest, old).ifPresent(effect -> ledger.add(manifest, effect, ""));
                    } catch (StatusException e) {
                        ledger.add(manifest, ObjectChange.Result.REFUSED, Refusals.explain(e.status(), List.of()));
                    }
                }
            }
            previous.values().stream().filter(manifest -> before.containsKey(Key.of(manifest.object()))
                    && objects.find(manifest).map(live -> live.path("metadata").has("deletionTimestamp")).orElse(true))
                    .forEach(ledger::deleted);
        }

        /** Returns nothing if Helm has stopped before the object. */
        private Optional<ObjectChange.Result> effect(Manifest manifest, @Nullable Manifest old) {
            boolean same = old != null && old.object().equals(manifest.object());
            boolean hook = Hooks.isOne(manifest.object());
            if (hook ? !Charts.runs(manifest, upgrade) : upgrade && Charts.isInstalledOnce(manifest)) {
                return Optional.of(same && !hook ? ObjectChange.Result.UNCHANGED : ObjectChange.Result.SKIPPED);
            }
            Optional<GroupVersionResource> resource = objects.path(manifest).map(ApiPath::resource);
            if (hook) {
                // Helm creates a hook anew, and may delete it afterwards.
                return resource.map(
                        name -> ledger.written(manifest, name, old == null ? null : old.object(), manifest.object()));
            }
            return objects.find(manifest).map(
                    after -> ledger.written(manifest, resource.orElseThrow(), before.get(Key.of(manifest.object())),
                            after));
        }
    }
}
