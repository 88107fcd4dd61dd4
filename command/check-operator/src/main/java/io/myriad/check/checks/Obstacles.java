package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Contact;
import io.myriad.check.model.Listing;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.Run;

/**
 * What has kept the operator from doing all of its work in a clean run. No check can pass then.
 *
 * @param optional the failed requests without which the operator has done its work
 */
record Obstacles(List<Unknown> unknowns, List<String> optional, boolean exited, Assumptions assumptions) {
    private static final int SHOWN = 3;

    static Obstacles of(Run run, Assumptions assumptions) {
        List<Unknown> unknowns = new ArrayList<>();
        Set<String> optional = new LinkedHashSet<>();
        Set<String> needed = new HashSet<>();
        IntPredicate completed = completedSteps(run);
        for (Contact contact : run.contacts()) {
            String description = run.secrets().mask(contact.description());
            if (completed.test(contact.step())) {
                optional.add(description);
            } else if (needed.add(description)) {
                unknowns.add(Unknown.Kind.SERVERS.about(description.equals(contact.description()) ? contact.host() : "",
                        "the operator may need a server that does not run here: " + description)
                        .with(Excerpts.ofStep(run, contact.step())));
            }
        }
        for (ApiCall call : run.denied().stream().filter(each -> !each.object().resource().equals("events")).toList()) {
            if (completed.test(call.step())) {
                optional.add(call.action());
            } else if (needed.add(call.action())) {
                unknowns.add(Unknown.Kind.FORBIDDEN
                        .about(call.resource(), "the operator lacks a permission: " + call.action())
                        .with(Excerpts.ofRequests(run, List.of(), List.of(call))));
            }
        }
        run.gaps().forEach(gap -> unknowns.add(Unknown.Kind.UNSETTLED.of(gap).with(Excerpts.ofRun(run))));
        unready(run).ifPresent(unknowns::add);
        missingWork(run).ifPresent(unknowns::add);
        return new Obstacles(List.copyOf(unknowns), List.copyOf(optional), !run.exit().isEmpty(), assumptions);
    }

    private static Optional<Unknown> unready(Run run) {
        return run.applied().stream().filter(step -> !step.unready().isEmpty()).findFirst()
                .map(step -> Unknown.Kind.UNREADY
                        .of("after " + step.title() + ", " + run.secrets().mask(Listing.of(step.unready(), SHOWN)))
                        .with(Excerpts.ofStep(run, run.steps().indexOf(step))));
    }

    private static Optional<Unknown> missingWork(Run run) {
        if (!run.exit().isEmpty()) {
            // The message has the last lines of the log.
            return Optional.of(Unknown.Kind.NO_RESULT.of(run.exit())
                    .with(new Excerpt(List.of(), Excerpts.ofRun(run).requests(), List.of(), Fault.NONE)));
        }
        if (!WorkDone.any(run)) {
            boolean tried = run.calls().stream().anyMatch(call -> call.step() > 0 && call.isWrite());
            return Optional.of(Unknown.Kind.NO_RESULT.of(tried
                    ? "none of the operator's writes for the samples has changed anything"
                    : "the operator wrote nothing for the samples; check that it watches their kind and namespace."
                            + " If it polls, raise --quiet-period above its interval")
                    .with(Excerpts.ofRun(run)));
        }
        List<LogLine> errors = WorkDone.errorsInItsPlace(run);
        return errors.isEmpty()
                ? Optional.empty()
                : Optional.of(Unknown.Kind.ERRORS
                        .of("the operator has logged errors, and the samples have no children and are not reported as ready")
                        .with(new Excerpt(List.of(), Excerpts.ofStep(run, 1).requests(),
                                Excerpts.firstLines(run, errors), Fault.NONE)));
    }

    /** Readiness proves nothing about the deletion, which has to be complete itself. */
    private static IntPredicate completedSteps(Run run) {
        boolean ready = run.exit().isEmpty()
                && run.applied().stream().allMatch(step -> step.ready() && step.unready().isEmpty());
        int incompleteDeletion = Remains.areOutstanding(run) ? run.steps().size() - 1 : -1;
        return step -> ready && step != incompleteDeletion;
    }

    /** Whether there is an unknown of this kind that the user has not accepted. */
    boolean has(Unknown.Kind kind) {
        return unknowns.stream().anyMatch(unknown -> unknown.kind() == kind && !assumptions.accepts(unknown));
    }

    /** Whether the operator may need something that the cluster does not provide: a permission, or a server. */
    boolean lacksSomething() {
        return has(Unknown.Kind.SERVERS) || has(Unknown.Kind.FORBIDDEN);
    }

    /** Whether it lacks something, or has exited. */
    boolean blocked() {
        return exited || lacksSomething();
    }

    /** Whether it is blocked, and has visibly not done its work. */
    boolean stuck() {
        return blocked() && (has(Unknown.Kind.UNREADY) || has(Unknown.Kind.NO_RESULT));
    }

    boolean any() {
        return !unknowns.stream().allMatch(assumptions::accepts);
    }
}
