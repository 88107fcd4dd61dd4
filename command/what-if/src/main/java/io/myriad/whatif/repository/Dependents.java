package io.myriad.whatif.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.throwaway.Manifest;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Need;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.manifest.ObjectChange;

/**
 * Finds the manifests that need an object which another unit deletes. No cluster has both, and they may belong to different
 * environments, so such a reference is an unknown.
 */
final class Dependents {
    private final Revisions revisions;
    private final Tree tree;
    /** What the manifests below the paths need, by the name of the object. Read at the first deletion. */
    private @Nullable Map<String, List<FileNeed>> needs;

    private record FileNeed(Path file, Need need) {}

    /** An object that a unit deletes. */
    private record Deletion(ObjectChange change, Set<Path> filesOfUnit, Path place) {
        private boolean isOf(String kind, String namespace, String name) {
            // A kustomization may give either of them its namespace.
            return change.object().kind().equals(kind) && change.object().name().equals(name) && (namespace.isEmpty()
                    || change.object().namespace().isEmpty() || change.object().namespace().equals(namespace));
        }
    }

    Dependents(Revisions revisions) {
        this.revisions = revisions;
        this.tree = revisions.tree();
    }

    /** Returns a finding for each object that these runs of a unit delete, and that a manifest of another unit needs. */
    Stream<Finding> findings(List<Report.Run> runs, Set<Path> filesOfUnit, Path placeOfUnit) {
        return runs.stream().flatMap(run -> run.changes().stream())
                .filter(change -> change.result() == ObjectChange.Result.DELETED)
                .flatMap(change -> firstNeed(new Deletion(change, filesOfUnit, placeOfUnit)).stream())
                .map(need -> new Finding(Finding.Severity.UNKNOWN, Code.DELETED_REFERENCE,
                        need.from().kind() + " "
                                + (need.from().namespace().isEmpty() ? "" : need.from().namespace() + "/")
                                + need.from().name(),
                        need.from().place(), "it needs " + need.object()
                                + ", which the change deletes from " + tree.shown(placeOfUnit)));
    }

    private Optional<Need> firstNeed(Deletion deletion) {
        if (needs == null) {
            needs = revisions.paths().stream().filter(Path::isAbsolute)
                    .flatMap(path -> tree.files(path).stream().filter(file -> !Tree.isHidden(path, file)))
                    .filter(FileTypes::hasManifestExtension)
                    .flatMap(file -> tree.objects(file).stream().flatMap(object -> Need.allOf(object).stream())
                            .map(need -> new FileNeed(file, need)))
                    .collect(Collectors.groupingBy(one -> one.need.object().name()));
        }
        return needs.getOrDefault(deletion.change.object().name(), List.of()).stream()
                .filter(one -> !deletion.filesOfUnit.contains(one.file)).map(FileNeed::need)
                .filter(need -> deletion.isOf(need.object().shortKind(), need.object().namespace(),
                        need.object().name()) && !hasAnotherSource(need.from(), deletion))
                .findFirst();
    }

    /** The object may have moved, or the environment of the manifest may have its own. */
    private boolean hasAnotherSource(Manifest dependent, Deletion deletion) {
        Path file = Tree.fileOf(dependent.place());
        return tree.find(deletion.change.object().kind(),
                one -> deletion.isOf(one.kind(), one.namespace(), one.name())
                        && !deletion.filesOfUnit.contains(Tree.fileOf(one.place())),
                file).map(one -> Tree.fileOf(one.place()))
                .filter(other -> revisions.isChanged(tree, other)
                        || sharedNames(file, other) > sharedNames(file, deletion.place))
                .isPresent();
    }

    private static int sharedNames(Path one, Path other) {
        int count = 0;
        while (count < Math.min(one.getNameCount(), other.getNameCount())
                && one.getName(count).equals(other.getName(count))) {
            count++;
        }
        return count;
    }
}
