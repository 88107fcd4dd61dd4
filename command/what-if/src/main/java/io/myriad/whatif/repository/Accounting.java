package io.myriad.whatif.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.throwaway.Kustomization;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;

/**
 * Accounts for each changed file. It starts from the difference of the revisions, and a file that may bear on objects
 * counts as examined only with evidence. So a file that is overlooked elsewhere is an unknown.
 */
final class Accounting {
    private static final Pattern TEST_HOOK = Pattern.compile("helm\\.sh/hook\\W+test");
    private static final Pattern OF_SUBCHART = Pattern.compile(".*/charts/[^/]+/((templates|crds)/.*)");

    private final Revisions revisions;
    private final BranchCoverage coverage;
    /** The inputs of what was checked. */
    private final Set<Path> read = new HashSet<>();
    /** Those of them that are read as they are, and so must have yielded an object. */
    private final Set<Path> direct = new HashSet<>();
    /** The files that objects have come from. */
    private final Set<Path> yielded = new HashSet<>();
    /** The inputs of what a finding says was not checked. */
    private final Set<Path> reported = new HashSet<>();
    /** The files of the charts whose real values are known. */
    private final Set<Path> configured = new HashSet<>();

    Accounting(Revisions revisions, BranchCoverage coverage) {
        this.revisions = revisions;
        this.coverage = coverage;
    }

    /** Records that a revision was checked, or found to change nothing, with these objects. */
    void examined(Rendition rendition, Collection<Manifest> objects) {
        rendition.files().forEach(file -> read.add(Tree.real(file)));
        Set<Path> origins = objects.stream().map(object -> Tree.fileOf(object.place())).collect(Collectors.toSet());
        origins.forEach(file -> yielded.add(Tree.real(file)));
        Recipe recipe = rendition.unit().recipe();
        if (recipe instanceof Recipe.Paths(List<Path> paths)) {
            paths.forEach(path -> direct.add(Tree.real(path)));
        } else if (recipe instanceof Recipe.Release release && release.chart() instanceof Recipe.Local(Path chart)) {
            // Helm names the template of a dependency by its alias below charts, wherever its directory is.
            Set<String> ofDependencies = origins.stream().map(file -> OF_SUBCHART.matcher("/" + chart.relativize(file)))
                    .filter(Matcher::matches).map(match -> match.group(1)).collect(Collectors.toSet());
            rendition.files().stream()
                    .filter(file -> ChartFiles.owner(file).filter(owner -> !owner.equals(chart)
                            && ofDependencies.contains(owner.relativize(file).toString())).isPresent())
                    .forEach(file -> yielded.add(Tree.real(file)));
            if (release.use() != Recipe.Use.SAMPLE) {
                configured.addAll(rendition.files());
                configured.addAll(rendition.unit().named() ? rendition.inputs().tree().files(chart) : List.of());
            }
        }
    }

    /** Records that a finding says why these files were not examined. */
    void reported(Collection<Path> files) {
        files.forEach(file -> reported.add(Tree.real(file)));
    }

    /** Returns each changed file with its state, and adds a finding for each that is not accounted for otherwise. */
    List<Report.ChangedFile> close(Consumer<Finding> findings) {
        boolean hasOld = revisions.oldTree().isPresent();
        List<Report.ChangedFile> files = new ArrayList<>();
        for (Revisions.Change change : revisions.changes()) {
            String name = revisions.tree().shown(change.path()).toString();
            List<Path> versions = Stream.of(change.path(), change.old()).filter(Objects::nonNull)
                    .filter(Files::isRegularFile).toList();
            Report.ChangedFile.State state = Report.ChangedFile.State.NOT_EXAMINED;
            if (versions.stream().map(Tree::real).noneMatch(reported::contains)) {
                if (isExamined(change, versions)) {
                    OptionalInt line = coverage.firstUnreached(change.path());
                    line.ifPresent(number -> findings.accept(unreached(name, change.path(), number)));
                    state = line.isEmpty() ? Report.ChangedFile.State.EXAMINED : state;
                } else if (!isRelevant(change, versions)) {
                    state = Report.ChangedFile.State.NO_MANIFEST;
                } else if (hasOld || !isInProject(change.path())) {
                    findings.accept(finding(name, versions.getFirst()));
                }
            }
            files.add(new Report.ChangedFile(name, state));
        }
        for (Path submodule : revisions.changedSubmodules()) {
            String name = revisions.tree().shown(submodule).toString();
            findings.accept(new Finding(Finding.Severity.UNKNOWN, Code.NOT_EXAMINED, "File " + name, Place.of(name),
                    "it is a Git submodule; check it with its own revisions"));
            files.add(new Report.ChangedFile(name, Report.ChangedFile.State.NOT_EXAMINED));
        }
        return hasOld ? List.copyOf(files) : List.of();
    }

    private boolean isExamined(Revisions.Change change, List<Path> versions) {
        Path file = Tree.real(versions.getFirst());
        boolean mustYield = Files.isRegularFile(change.path()) && (direct.contains(file) || isTemplate(file));
        // A template that no longer yields its object has deleted it.
        return read.contains(file) && (!mustYield || yielded.contains(file)
                || (isTemplate(file) && versions.stream().map(Tree::real).anyMatch(yielded::contains)));
    }

    private static boolean isTemplate(Path file) {
        return ChartFiles.owner(file).filter(chart -> ChartFiles.isTemplate(chart, file)).isPresent();
    }

    private static boolean isInProject(Path file) {
        return ChartFiles.owner(file).isPresent() || kustomizationsAbove(file).findAny().isPresent();
    }

    private static Stream<Path> kustomizationsAbove(Path file) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .filter(directory -> Kustomization.file(directory).isPresent());
    }

    private boolean isRelevant(Revisions.Change change, List<Path> versions) {
        Path root = revisions.tree().root();
        return (FileTypes.isNamedLikeValues(root.relativize(change.path())) && !Tree.isHidden(root, change.path()))
                || versions.stream().anyMatch(file -> FileTypes.isManifest(file) || FileTypes.isGenerator(file)
                        || ChartFiles.owner(file).map(chart -> new ChartFiles(revisions.tree(), chart))
                                .filter(chart -> chart.inputs().contains(file) || chart.values().contains(file))
                                .isPresent()
                        || kustomizationsAbove(file)
                                .anyMatch(one -> new KustomizationFiles(List.of(one)).files().contains(file)));
    }

    private Finding finding(String name, Path file) {
        boolean isTest = isTemplate(file) && TEST_HOOK.matcher(Tree.text(file)).find();
        return new Finding(isTest || configured.contains(file) ? Finding.Severity.WARNING : Finding.Severity.UNKNOWN,
                Code.NOT_EXAMINED, "File " + name, Place.of(name),
                isTest ? "the tests of a chart are not run" : cause(file));
    }

    private Finding unreached(String name, Path file, int line) {
        return new Finding(configured.contains(file) ? Finding.Severity.WARNING : Finding.Severity.UNKNOWN,
                Code.NOT_EXAMINED, "File " + name, new Place(name, line, ""),
                "a changed branch of this template is not rendered with the values that were checked");
    }

    private String cause(Path file) {
        if (read.contains(Tree.real(file))) {
            return isTemplate(file)
                    ? "this template yields no object with the values that were checked"
                    : "none of its objects is applied in a deployment";
        }
        if (FileTypes.isGenerator(file)) {
            return "it is the input of a generator, which is not run";
        }
        if (isInProject(file)) {
            return "no chart or kustomization that was checked uses it";
        }
        return FileTypes.isManifest(file)
                ? "it looks like a manifest, but is hidden, is not named *.yaml, *.yml or *.json, or nothing installs it"
                : "it looks like values, but no chart that was checked uses it";
    }
}
