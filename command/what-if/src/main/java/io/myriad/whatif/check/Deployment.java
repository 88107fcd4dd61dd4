package io.myriad.whatif.check;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.manifest.HelmResult;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.verdict.Findings;

/**
 * What one installation or upgrade has done to a throwaway cluster.
 *
 * @param manifests those of the deployed revision
 * @param findings the assessment of the outcome
 * @param undefined the kinds that have only a stand-in for their definition
 * @param input the place of findings that concern no single manifest
 */
public record Deployment(List<Manifest> manifests, Outcome outcome, Findings findings, boolean isOfChart,
        HelmResult helm,
        Dependencies dependencies, Set<String> undefined, Place input) {
    /** Returns the objects that it has created or changed. */
    Set<String> changed() {
        return Stream.of(ObjectChange.Result.CREATED, ObjectChange.Result.CHANGED).flatMap(outcome.review()::with)
                .map(change -> Subjects.name(change.object())).collect(Collectors.toSet());
    }
}
