package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.importer.copy.Key;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Helm;
import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.throwaway.findings.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.input.Content;
import io.myriad.whatif.input.Variant;
import io.myriad.whatif.manifest.ObjectChange;

/** What a change affects: the variants that need a cluster, and all that is known without one. */
public final class Selection {
    /** The most variants that are checked, each of which takes seconds. */
    private static final int VARIANTS_MAX = 100;

    private final Revisions revisions;
    private final BranchCoverage coverage;
    private final Accounting accounting;
    private final Traversal traversal;
    private final Dependents dependents;
    /** The pairs of each variant. Environments that come out the same share one. */
    private final IdentityHashMap<Variant, List<Pair>> variants = new IdentityHashMap<>();
    private final Map<List<Object>, Variant> byContent = new LinkedHashMap<>();
    private final List<Report.Run> runs = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> assumed = new TreeSet<>();
    private final List<Pair> pairs = new ArrayList<>();
    /** Whether the command line names one thing, which needs no name in the report, and whose faults are errors. */
    private final boolean single;

    /**
     * Reads what the change affects.
     *
     * @throws UserError if the paths have no manifests, or name one thing that cannot be read
     */
    public Selection(Revisions revisions, Helm helm, KubernetesVersion version) throws InterruptedException {
        this.revisions = revisions;
        this.dependents = new Dependents(revisions);
        this.coverage = new BranchCoverage(revisions, helm, version);
        this.accounting = new Accounting(revisions, coverage);
        Renderer renderer = new Renderer(helm, version, revisions.request().pullCharts());
        this.traversal = new Traversal(revisions, renderer);
        Inputs inputs = new Inputs(revisions.tree(), revisions.remotes());
        Inputs oldInputs = revisions.oldTree().map(tree -> new Inputs(tree, revisions.remotes())).orElse(inputs);
        List<Unit> units = new Layout(revisions, inputs).units(revisions.paths());
        List<Unit> oldUnits = new Layout(revisions, oldInputs).units(revisions.oldPaths());
        if (units.isEmpty() && revisions.oldTree().isEmpty()) {
            throw new UserError(revisions.request().paths().getFirst()
                    + " has no objects; name YAML or JSON files, a kustomization or a chart");
        }
        this.single = isSingle(units, revisions.paths().getFirst());
        traversal.run(oldUnits, oldInputs, units, inputs);
        List<Rendition> vanished = new ArrayList<>(traversal.vanished());
        if (!traversal.appeared().isEmpty()) {
            for (Unit unit : new Layout(revisions, oldInputs).units(revisions.deletedElsewhere())) {
                vanished.add(renderer.render(unit, oldInputs, false));
            }
        }
        List<Pair> matched = Stream
                .concat(traversal.pairs().stream(), Moves.ofUnits(vanished, traversal.appeared()).stream()).toList();
        pairs.addAll(Moves.ofObjects(matched, vanished));
        pairs.forEach(this::add);
        traversal.vanished().stream().filter(vanished::contains)
                .forEach(this::addRemoval);
    }

    /** A chart or kustomization is what its path names, whatever is below it. The loose files of a directory are not. */
    private static boolean isSingle(List<Unit> units, Path path) {
        return units.stream().filter(Unit::named).map(Unit::name).distinct().count() == 1
                && (units.stream().allMatch(Unit::named) || Chart.isOne(path) || Kustomization.file(path).isPresent());
    }

    private String label(Unit unit) {
        return single && unit.named() ? "" : unit.name();
    }

    private void add(Pair pair) {
        Rendition current = pair.current();
        Rendition old = pair.old();
        Content content = current.content();
        assumed.addAll(current.assumed());
        if (content == null) {
            addFailure(pair, Objects.requireNonNull(current.failure()));
            return;
        }
        addUnfollowedSources(pair);
        if (old != null && pair.isUnchanged()) {
            accounting.examined(old, old.objects());
            accounting.examined(current, current.objects());
            runs.add(new Report.Run(Variant.runName("upgrade", label(current.unit()), " from " + revisions.oldName(),
                    current.unit().values()), true, false, changes(current, ObjectChange.Result.UNCHANGED), List.of()));
            return;
        }
        Content before = old == null ? null : old.content();
        boolean comparable = before != null && before.getClass() == content.getClass();
        Variant variant = new Variant(label(current.unit()), current.unit().values(), current.place(),
                current.unit().namespace(), current.release(), content, comparable ? before : null,
                comparable ? "" : obstacle(pair), current.guessed());
        List<Object> identity = Arrays.asList(content, variant.old(), variant.namespace(), variant.release());
        if (byContent.size() == VARIANTS_MAX && !byContent.containsKey(identity)) {
            addFailure(pair, new Rendition.Failure(Code.NOT_EXAMINED, "more than " + VARIANTS_MAX
                    + " charts, kustomizations and directories are affected; name a subdirectory", false));
        } else {
            variants.computeIfAbsent(byContent.computeIfAbsent(identity, _ -> variant), _ -> new ArrayList<>())
                    .add(pair);
        }
    }

    /** Returns why no upgrade can be checked; empty if no old revision was named. */
    private String obstacle(Pair pair) {
        Rendition old = pair.old();
        if (old == null) {
            Unit unit = pair.current().unit();
            return revisions.oldTree().isEmpty()
                    ? ""
                    : revisions.oldName() + " does not have " + (unit.values().isEmpty() ? unit.name() : unit.values());
        }
        return Optional.ofNullable(old.failure()).map(Rendition.Failure::cause)
                .orElse("only one of the revisions is a chart");
    }

    private void addFailure(Pair pair, Rendition.Failure failure) {
        Unit unit = pair.current().unit();
        if (label(unit).isEmpty()) {
            throw new UserError(revisions.shown(failure.cause()));
        }
        Rendition old = pair.old();
        accounting.reported(pair.files());
        findings.add(new Finding(
                failure.certain() && old != null && old.failure() == null
                        ? Finding.Severity.PROBLEM
                        : Finding.Severity.UNKNOWN,
                failure.code(), subject(unit), pair.current().place(), revisions.shown(failure.cause())));
    }

    private static String subject(Unit unit) {
        Link link = unit.link();
        return link == null ? "Path " + unit.name() : Link.name(link.installer());
    }

    /** The files of the work tree do not show what another revision or another repository has. */
    private void addUnfollowedSources(Pair pair) {
        Rendition old = pair.old();
        Rendition current = pair.current();
        if (old == null) {
            return;
        }
        Link oldLink = old.unit().link();
        Link link = current.unit().link();
        if (oldLink != null && link != null && !oldLink.origin().equals(link.origin())
                && !(link.recipe() instanceof Recipe.Release release && release.chart() instanceof Recipe.Remote)) {
            findings.add(new Finding(Finding.Severity.UNKNOWN, Code.NOT_FOLLOWED, subject(current.unit()),
                    current.place(), "its repository or revision changes, but only the local files were read"));
        }
        Map<Key, String> origins = new HashMap<>();
        old.objects().forEach(object -> origins.put(old.key(object), Flux.origin(object)));
        current.objects().stream()
                .filter(object -> !origins.getOrDefault(current.key(object), Flux.origin(object))
                        .equals(Flux.origin(object)) && !traversal.isUsed(object))
                .forEach(source -> findings.add(new Finding(Finding.Severity.UNKNOWN, Code.NOT_FOLLOWED,
                        current.key(source).toString(), source.place(),
                        "this source changes, and what is installed from it was not found")));
    }

    /** A unit also vanishes if it becomes a base, or is installed in another way. Then its files are still there. */
    private void addRemoval(Rendition old) {
        Unit unit = old.unit();
        accounting.examined(old, old.objects());
        Stream<Path> paths = switch (unit.recipe()) {
            case Recipe.Paths recipe -> recipe.paths().stream().map(path -> Kustomization.file(path).orElse(path));
            case Recipe.Release release ->
                release.chart() instanceof Recipe.Local(Path path) ? Stream.of(path) : Stream.of();
            default -> Stream.of();
        };
        if (unit.link() == null && paths.allMatch(path -> revisions.toNew(path).filter(Files::exists).isPresent())) {
            return;
        }
        Set<Key> kept = pairs.stream().map(Pair::current)
                .flatMap(current -> current.objects().stream().map(current::key)).collect(Collectors.toSet());
        Rendition gone = old.with(old.objects().stream().filter(object -> !kept.contains(old.key(object))).toList());
        if (gone.objects().isEmpty() && !old.objects().isEmpty()) {
            return;
        }
        List<String> claims = gone.objects().stream().filter(object -> object.kind().equals(Key.CLAIM))
                .map(Manifest::name).toList();
        Place place = old.place();
        findings.add(new Finding(Finding.Severity.WARNING, Code.REMOVED, subject(unit),
                new Place(revisions.shown(place.file()), place.line(), place.template()),
                "the change removes it" + (claims.isEmpty() ? "" : ", with the claims " + String.join(", ", claims))));
        if (!gone.objects().isEmpty()) {
            Report.Run removal = new Report.Run("removal of " + unit.name(), true, false,
                    changes(gone, ObjectChange.Result.DELETED), List.of());
            runs.add(removal);
            revisions.toNew(Tree.fileOf(place)).ifPresent(
                    file -> dependents.findings(List.of(removal), Set.of(), file)
                            .forEach(findings::add));
        }
    }

    private List<ObjectChange> changes(Rendition rendition, ObjectChange.Result result) {
        return rendition.objects().stream()
                .map(object -> new ObjectChange(new Workload(object.kind(), object.namespace(), object.name()),
                        revisions.shown(object.place().toString()), result, "", List.of()))
                .toList();
    }

    /** Returns what needs a cluster. The caller reports the outcome of each. */
    public List<Variant> variants() {
        return List.copyOf(byContent.values());
    }

    private List<Pair> pairsOf(Variant variant) {
        return Objects.requireNonNull(variants.get(variant));
    }

    /** Records that a variant was checked, and the objects that its revisions had. */
    public void checked(Variant variant, List<Report.Run> itsRuns, List<String> itsAssumptions,
            List<Manifest> objects) throws IOException, InterruptedException {
        runs.addAll(itsRuns);
        assumed.addAll(itsAssumptions);
        for (Pair pair : pairsOf(variant)) {
            Stream.of(pair.old(), pair.current()).filter(Objects::nonNull)
                    .forEach(rendition -> accounting.examined(rendition, objects));
            coverage.add(pair);
            dependents.findings(itsRuns, pair.files(), Tree.fileOf(pair.current().place()))
                    .forEach(findings::add);
        }
        if (objects.isEmpty() && variant.current() instanceof Content.Release) {
            findings.add(new Finding(Finding.Severity.UNKNOWN, Code.NOT_EXAMINED,
                    subject(pairsOf(variant).getFirst().current().unit()), variant.place(),
                    "the chart yields no objects; check the charts that use it, or pass --values"));
        }
    }

    /**
     * Records that the check of a variant has ended with an error.
     *
     * @throws UserError if nothing else was named
     */
    public void failed(Variant variant, UserError error) {
        pairsOf(variant).forEach(pair -> addFailure(pair,
                new Rendition.Failure(Code.NOT_RENDERED, String.valueOf(error.getMessage()), false)));
    }

    /** Accounts for the changed files, and returns the report. */
    public Report report(List<Acceptance> acceptances) {
        List<Finding> all = new ArrayList<>(findings);
        List<Report.ChangedFile> files = accounting.close(all::add);
        return Report.of(runs, all, files, assumed, acceptances);
    }

    /** Returns a changed line for a place: in its own document, or else in another input of its unit. */
    public Place changedLine(Place place) {
        Tree tree = revisions.tree();
        return revisions.changedLine(place).or(() -> pairs.stream().map(Pair::current)
                .filter(current -> current.place().equals(place) || current.files().contains(Tree.fileOf(place)))
                .flatMap(current -> Stream.concat(
                        current.files().stream().filter(file -> revisions.isChanged(tree, file))
                                .map(file -> Place.of(tree.shown(file).toString())),
                        Stream.of(current.place())))
                .flatMap(other -> revisions.changedLine(other).stream()).findFirst()).orElse(place);
    }
}
