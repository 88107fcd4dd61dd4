package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.api.StatusException;
import io.myriad.check.input.Installation;
import io.myriad.check.launch.Check;
import io.myriad.check.model.Fault;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Run;
import io.myriad.check.report.Result;

/** Runs the selected checks, in an order in which they can share their runs. */
public record Checks(Runs runs, Installation installation) {
    /** Returns the results. With a {@code replay} other than {@link Fault#NONE}, only that fault is injected. */
    public List<Result> run(Set<Check> selected, Fault replay) throws IOException, InterruptedException {
        List<Result> results = new ArrayList<>();
        Survives survives = new Survives(runs);
        Run first = runs.clean(false);
        // The clean runs that confirm a denied request must precede the unrelated objects of 'scales'.
        if (selected.contains(Check.PERMISSIONS) && !first.denied().isEmpty()) {
            runs.clean(true);
        }
        for (Check check : List.of(Check.SETTLES, Check.CLEANS_UP, Check.SURVIVES_CRASHES, Check.SURVIVES_STALE_CACHE,
                Check.SCALES,
                Check.PERMISSIONS)) {
            if (selected.contains(check)) {
                try {
                    results.add(run(check, survives, replay));
                } catch (StatusException e) {
                    // The results of the other checks, and the findings of this one so far, remain valid.
                    results.add(runs.evidence(check).incomplete("a request to the throwaway cluster has failed: "
                            + first.secrets().mask(String.valueOf(e.getMessage()))
                            + "; the machine may be overloaded"));
                }
            }
        }
        results.sort(Comparator.comparing(Result::check));
        return results;
    }

    private Result run(Check check, Survives survives, Fault replay) throws IOException, InterruptedException {
        return switch (check) {
            case SETTLES -> Settles.check(runs);
            case PERMISSIONS -> Permissions.check(runs, installation.grants());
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

    /** Returns the remarks that concern all checks. */
    public List<String> notes() throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>();
        runs.obstacles().optional()
                .forEach(request -> notes.add("the samples became ready, although this has failed: " + request));
        Permissions.ownerNote(runs.ownerGrants()).ifPresent(notes::add);
        return notes;
    }

    /** Returns the manifests of roles with the permissions that the runs so far have needed. */
    public String rbac() throws IOException, InterruptedException {
        Set<String> sampleNamespaces = runs.samples.objects().stream()
                .map(sample -> sample.namespace().isEmpty() ? installation.defaultNamespace() : sample.namespace())
                .collect(Collectors.toSet());
        return RbacFile.of(Permissions.needed(runs), installation.serviceAccount(), installation.namespace(),
                sampleNamespaces);
    }
}
