package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.source.Source;

/** Derives the problems and the unknowns of the applied manifests, apart from those of their pods. */
record ManifestFindings(Source source, Review review) {
    List<Problem> problems() {
        return Stream.concat(
                review.with(ObjectChange.Result.REFUSED)
                        .map(change -> new Problem(Problem.State.REFUSED, change.object(), false)),
                review.breakages().stream()
                        .map(breakage -> new Problem(Problem.State.of(breakage.kind()), breakage.object(), false)))
                .toList();
    }

    /** Returns the file and line of each object that has a manifest. */
    Map<Workload, String> places() {
        return review.changes().stream()
                .collect(Collectors.toMap(ObjectChange::object, ObjectChange::place, (first, other) -> first));
    }

    List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>();
        review.with(ObjectChange.Result.NOT_APPLIED)
                .collect(Collectors.groupingBy(ObjectChange::cause, TreeMap::new, Collectors.toList()))
                .forEach((cause, changes) -> Remark.about("these objects were not applied (" + cause + ")",
                        changes.stream().map(ObjectChange::description))
                        .ifPresent(remark -> doubts.add(new Doubt(Unknown.Kind.ABSENT, remark))));
        review.changes().stream().filter(change -> !change.possiblyRemoved().isEmpty())
                .forEach(change -> doubts.add(new Doubt(Unknown.Kind.LAST_APPLIED,
                        new Remark("the previous manifest is unknown, so the change may or may not remove "
                                + Remark.examples(change.possiblyRemoved().stream()) + " from",
                                List.of(change.description())),
                        change.object()::equals)));
        Remark.about("new pods need these, which were not read and which nothing referred to before",
                review.unresolved().stream())
                .ifPresent(remark -> doubts.add(new Doubt(Unknown.Kind.PLACEHOLDERS, remark)));
        if (!source.hasAll("Service")) {
            explain(Breakage.Kind.NO_SERVICE, Unknown.Kind.PLACEHOLDERS,
                    "the Services of these Ingresses were not read").ifPresent(doubts::add);
        }
        if (review.hasCustomResources()) {
            explain(Breakage.Kind.SELECTS_NOTHING, Unknown.Kind.CONTROLLERS,
                    "only an operator could create the pods that these Services select").ifPresent(doubts::add);
        }
        return doubts;
    }

    private Optional<Doubt> explain(Breakage.Kind breakage, Unknown.Kind kind, String text) {
        Set<Workload> objects = review.breakages().stream().filter(one -> one.kind() == breakage).map(Breakage::object)
                .collect(Collectors.toSet());
        return Remark.about(text, objects.stream()).map(remark -> new Doubt(kind, remark, objects::contains));
    }
}
