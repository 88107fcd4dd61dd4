package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Listing;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.check.run.Plan;
import io.myriad.terminal.UserError;

/** Finds finalizers that stay in some order of deletion, and objects that outlive the samples or a revision. */
final class CleansUp {
    private final Runs runs;
    private final Evidence evidence;
    private final Obstacles obstacles;
    private final List<String> orders = new ArrayList<>(List.of("in reverse order"));
    private final Set<String> reported = new HashSet<>();
    private @Nullable Run withoutSamples;

    /** Judges a run in which the samples were created. */
    private interface Evaluation {
        void accept(Run run) throws IOException, InterruptedException;
    }

    private CleansUp(Runs runs) throws IOException, InterruptedException {
        this.runs = runs;
        this.evidence = runs.evidence(Check.CLEANS_UP);
        this.obstacles = runs.obstacles();
    }

    static Result check(Runs runs) throws IOException, InterruptedException {
        return new CleansUp(runs).check();
    }

    private Result check() throws IOException, InterruptedException {
        Run clean = runs.clean(false);
        report(repetition -> remains(runs.clean(repetition)), false);
        // What hangs in the most harmless order hangs in all others.
        if (!obstacles.stuck() && Remains.stuck(clean).isEmpty()) {
            if (runs.samples.objects().size() > 1 || runs.samples.revisions().size() > 1) {
                deleteInFileOrder(clean);
            }
            if (Remains.usesFinalizers(clean)) {
                deleteNamespace(clean);
            }
        } else if (evidence.findings.isEmpty() && !obstacles.any()) {
            evidence.unknowns.add(Unknown.Kind.UNTRIED.about("orders",
                    "a finalizer stays, so leftovers and the other orders of deletion were not checked"));
        }
        runs.tried.add(Listing.count(orders.size(), "order") + " of deletion");
        return evidence.result("The samples were deleted " + String.join(", ", orders) + ".");
    }

    /** What remains is no finding if its run has not settled, or has lacked a permission or a server. */
    private void report(Evidence.Search search, boolean explainable) throws IOException, InterruptedException {
        List<Finding> confirmed = evidence.repeated(
                repetition -> search.in(repetition).stream().filter(finding -> !reported.contains(finding.subject()))
                        .toList());
        confirmed.stream().filter(finding -> !evidence.accept(finding))
                .forEach(finding -> reported.add(finding.subject()));
        evidence.add(confirmed,
                obstacles.blocked() || obstacles.has(Unknown.Kind.UNSETTLED) || explainable);
    }

    private void deleteInFileOrder(Run clean) throws IOException, InterruptedException {
        Plan plan = lastRevision(clean, Plan.Deletion.FILE_ORDER);
        attempt("file-order", "Creating the last revision directly, and deleting it in the order of the files", plan,
                run -> {
                    if (runs.samples.objects().size() > 1) {
                        orders.add("in the order of their files");
                    }
                    reportDeletion(plan, run);
                    findObsolete(clean, run);
                });
    }

    private void deleteNamespace(Run clean) throws IOException, InterruptedException {
        Plan plan = lastRevision(clean, Plan.Deletion.NAMESPACE);
        attempt("namespace", "Deleting the samples with their namespace", plan, run -> {
            if (!Remains.usesFinalizers(run)) {
                evidence.unknowns.add(Unknown.Kind.UNTRIED.about("namespace",
                        "the deletion of a namespace was not tested: that of the samples cannot be deleted or holds"
                                + " the operator, which adds no finalizer in another one")
                        .with(Excerpts.ofRun(run)));
            } else if (run.endsWithDeletion() || !run.exit().isEmpty()) {
                orders.add("with their namespace");
                reportDeletion(plan, run);
            }
        });
    }

    /** Returns a plan that creates the last revision directly, and deletes it. */
    private Plan lastRevision(Run clean, Plan.Deletion order) {
        return Plan.of(List.of(runs.samples.latest()), order, runs.limits.quietPeriod(), Goals.besides(clean));
    }

    /** Runs a plan and evaluates it. A run that fails becomes an unknown with this name. */
    private void attempt(String name, String title, Plan plan, Evaluation evaluation)
            throws IOException, InterruptedException {
        try {
            Run run = runs.progress.step(title, _ -> runs.run(plan));
            if (run.applied().isEmpty()) {
                throw new UserError(run.exit());
            }
            evaluation.accept(run);
        } catch (UserError | StatusException e) {
            String cause = runs.clean(false).secrets().mask(String.valueOf(e.getMessage()));
            evidence.unknowns
                    .add(Unknown.Kind.UNTRIED.about(name, "a run in which the last revision was created directly and "
                            + plan.deletion().title() + " has failed: " + cause));
        }
    }

    private void reportDeletion(Plan plan, Run run) throws IOException, InterruptedException {
        Plan.Deletion order = plan.deletion();
        Obstacles ofRun = Obstacles.of(run, runs.assumptions);
        if (!obstacles.any() && run.exit().isEmpty()) {
            ofRun.unknowns().stream().filter(unknown -> unknown.kind() != Unknown.Kind.NO_RESULT)
                    .forEach(unknown -> evidence.unknowns.add(unknown.in("in the run in which " + order.title())));
        }
        report(repetition -> afterDeletion(
                repetition ? runs.progress.step("Repeating that", _ -> runs.run(plan.impatient())) : run, order),
                ofRun.has(Unknown.Kind.UNSETTLED) || ofRun.has(Unknown.Kind.SERVERS) || isDeniedAfterMove(run));
    }

    /**
     * Whether a request was denied in a namespace to which the check has moved the samples. A denial in their own
     * namespace is the operator's bug: its Role was deleted before its finalizer.
     */
    private boolean isDeniedAfterMove(Run run) throws IOException, InterruptedException {
        Set<String> usual = runs.clean(false).calls().stream().map(call -> call.object().namespace())
                .collect(Collectors.toSet());
        return run.denied().stream().map(call -> call.object().namespace())
                .anyMatch(namespace -> !namespace.isEmpty() && !usual.contains(namespace));
    }

    private List<Finding> afterDeletion(Run run, Plan.Deletion order) throws IOException, InterruptedException {
        return run.exit().isEmpty() || run.applied().isEmpty()
                ? remains(run)
                : List.of(Excerpts.suspicion(run, "exit", "the operator exits after " + order.title(),
                        List.of(run.exit()),
                        run.callsIn(run.steps().size()).toList()));
    }

    private List<Finding> remains(Run run) throws IOException, InterruptedException {
        if (!run.endsWithDeletion()) {
            return List.of();
        }
        Run.Step end = run.steps().getLast();
        List<Finding> findings = new ArrayList<>();
        for (ObjectKey key : Remains.stuck(run)) {
            findings.add(remaining(run, key, "finalizer", " is not deleted: it keeps the finalizer "
                    + String.join(", ", end.state().blockingFinalizers(key))));
        }
        // What a remaining object owns is not deleted before it.
        List<ObjectKey> left = new ArrayList<>();
        for (ObjectKey key : findings.isEmpty() ? Remains.leftBehind(run) : List.<ObjectKey>of()) {
            if (Remains.keepsData(key)) {
                evidence.notes.add(key + " remains, which keeps its data");
            } else if (!existsWithoutSamples(key)) {
                left.add(key);
            }
        }
        // The finding for a namespace covers its contents, some of which the control plane creates.
        Set<String> namespaces = left.stream().filter(key -> key.groupResource().equals("namespaces"))
                .map(ObjectKey::name).collect(Collectors.toSet());
        left.stream().filter(key -> !namespaces.contains(key.namespace()))
                .forEach(key -> findings.add(remaining(run, key, "left", " is left behind")));
        return findings.stream().distinct().toList();
    }

    /** Its subject is the resource, since names may be random, and the namespace differs between orders. */
    private static Finding remaining(Run run, ObjectKey key, String rule, String problem) {
        Run.Step end = run.steps().getLast();
        List<String> owners = end.state().owners(key);
        String ownership = owners.isEmpty()
                ? "; it has no owner reference"
                : "; it is owned by " + String.join(", ", owners);
        return Excerpts.omission(run, run.steps().size() - 1, key, rule + " " + key.groupResource(),
                key.unnumbered() + problem + " after " + end.title(), List.of("waited " + run.lastStepSeconds() + " s"
                        + (end.state().blockingFinalizers(key).isEmpty() ? ownership : "")));
    }

    /** Whether the operator creates the object anyway, just not at once. */
    private boolean existsWithoutSamples(ObjectKey key) throws IOException, InterruptedException {
        if (withoutSamples == null) {
            withoutSamples = runs.run("Running without samples",
                    Plan.measuring(List.of(), Plan.Deletion.NONE, runs.limits.quietPeriod()));
        }
        return withoutSamples.steps().stream().anyMatch(step -> step.state().objects().containsKey(key));
    }

    private void findObsolete(Run clean, Run directRun) throws IOException, InterruptedException {
        Run.Step direct = directRun.applied().getLast();
        Remains.obsolete(clean, direct.state()).stream().filter(Remains::isKeptOnPurpose)
                .forEach(key -> evidence.notes.add(key + " remains from an earlier revision"));
        if (obsolete(clean, direct.state()).isEmpty()) {
            return;
        }
        int revisions = runs.samples.revisions().size();
        Run patient = runs.run("Waiting for the deletion of obsolete objects",
                Plan.of(runs.samples.revisions(), Plan.Deletion.NONE,
                        runs.limits.quietPeriod(),
                        soFar -> soFar.applied().size() == revisions && !obsolete(soFar, direct.state()).isEmpty()
                                ? Plan.Status.OUTSTANDING
                                : Goals.clean(soFar)));
        // The direct run lacks objects if the operator has failed in it, or its samples have not become ready.
        Obstacles ofDirect = Obstacles.of(directRun, runs.assumptions);
        evidence.add(evidence.repeated(repetition -> obsolete(repetition ? clean : patient, direct.state())),
                obstacles.blocked() || ofDirect.lacksSomething() || ofDirect.has(Unknown.Kind.ERRORS)
                        || (!direct.unready().isEmpty() && clean.applied().getLast().unready().isEmpty()));
    }

    private static List<Finding> obsolete(Run run, Snapshot direct) {
        return Remains.obsolete(run, direct).stream().filter(key -> !Remains.isKeptOnPurpose(key))
                .map(key -> Excerpts.omission(run, run.applied().size(), key, key.named("").toString(),
                        key + " is obsolete, but stays after " + run.applied().getLast().title(),
                        List.of("waited " + run.lastStepSeconds() + " s; " + key.named("") + ": "
                                + Listing.count(run.applied().getLast().state().count(key.named("")), "object")
                                + ", and "
                                + direct.count(key.named("")) + " if that revision is created directly")))
                .toList();
    }
}
