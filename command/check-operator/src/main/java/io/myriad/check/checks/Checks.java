package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.api.StatusException;
import io.myriad.check.input.Installation;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.Fault;
import io.myriad.check.model.Listing;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.report.Work;
import io.myriad.check.run.NoResponse;
import io.myriad.throwaway.findings.Acceptance;

/** Runs the selected checks, in an order in which they can share their runs. */
public record Checks(Runs runs, Installation installation) {
    /** Returns the results. With a {@code replay} other than {@link Fault#NONE}, only that fault is injected. */
    public List<Result> run(Set<Check> selected, Fault replay) throws IOException, InterruptedException {
        List<Result> results = new ArrayList<>();
        Survives survives = new Survives(runs);
        try {
            runs.clean(false);
        } catch (NoResponse e) {
            for (Check check : selected.stream().sorted().toList()) {
                results.add(incomplete(check, e));
            }
            return results;
        }
        for (Check check : List.of(Check.SETTLES, Check.CLEANS_UP, Check.SURVIVES_CRASHES, Check.SURVIVES_STALE_CACHE,
                Check.SCALES,
                Check.PERMISSIONS)) {
            if (selected.contains(check)) {
                try {
                    // The clean runs that confirm a denied request must precede the unrelated objects of 'scales'.
                    if (check == Check.SCALES && selected.contains(Check.PERMISSIONS)
                            && !runs.clean(false).denied().isEmpty()) {
                        runs.clean(true);
                    }
                    results.add(run(check, survives, replay));
                } catch (StatusException | NoResponse e) {
                    results.add(incomplete(check, e));
                }
            }
        }
        results.sort(Comparator.comparing(Result::check));
        return results;
    }

    /** The results of the other checks, and the findings of this one so far, remain valid. */
    private Result incomplete(Check check, RuntimeException failure) throws IOException, InterruptedException {
        String cause = String.valueOf(failure.getMessage());
        return runs.evidence(check).incomplete("a request to the throwaway cluster has failed: "
                + runs.first().map(run -> run.secrets().mask(cause)).orElse(cause) + "; the machine may be overloaded");
    }

    private Result run(Check check, Survives survives, Fault replay) throws IOException, InterruptedException {
        return switch (check) {
            case SETTLES -> Settles.check(runs);
            case PERMISSIONS -> Permissions.check(runs, installation);
            case CLEANS_UP -> CleansUp.check(runs);
            case SCALES -> Scales.check(runs, installation.memoryLimitBytes());
            case SURVIVES_CRASHES, SURVIVES_STALE_CACHE -> survives.check(check, replay);
        };
    }

    /** Describes what the runs so far have covered. */
    public String tried() {
        List<String> parts = new ArrayList<>(List.of(Listing.count(runs.samples.objects().size(), "sample"),
                Listing.count(runs.samples.revisions().size(), "revision")));
        parts.addAll(runs.tried);
        return String.join(", ", parts) + ", in " + Listing.count(runs.count(), "run");
    }

    /** Returns what the operator has done in the first run; empty if that has not finished. */
    public Optional<Work> work() {
        return runs.first().map(WorkDone::in);
    }

    /** Describes the entries for these checks in the file of accepted findings that match nothing. */
    public List<String> unusedAcceptances(List<Result> results) {
        return results.stream().flatMap(result -> Acceptance.unused(
                runs.acceptances.stream().filter(entry -> entry.code().equals(Finding.code(result.check()))).toList(),
                Stream.concat(result.findings().stream(), result.accepted().stream().map(Result.Accepted::finding))
                        .map(finding -> finding.asSubjectOf(result.check())).toList())
                .stream()).toList();
    }

    /** Returns the remarks that concern all checks. */
    public List<String> notes() throws IOException, InterruptedException {
        if (runs.first().isEmpty()) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        runs.obstacles().optional()
                .forEach(request -> notes.add("the samples became ready, although this has failed: " + request));
        Permissions.leaderElectionNote(runs, installation).ifPresent(notes::add);
        Permissions.ownerNote(runs.ownerGrants()).ifPresent(notes::add);
        return notes;
    }

    /** Returns the manifests of roles with the permissions that the runs so far have needed; empty without a run. */
    public String rbac() throws IOException, InterruptedException {
        if (runs.first().isEmpty()) {
            return "";
        }
        Set<String> sampleNamespaces = runs.samples.objects().stream()
                .map(sample -> sample.namespace().isEmpty() ? installation.defaultNamespace() : sample.namespace())
                .collect(Collectors.toSet());
        return RbacFile.of(Permissions.needed(runs, installation), installation.serviceAccount(),
                installation.namespace(),
                sampleNamespaces);
    }
}
