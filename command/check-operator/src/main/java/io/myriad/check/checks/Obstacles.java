package io.myriad.check.checks;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Contact;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Run;

/**
 * What has kept the operator from doing all of its work in a clean run. No check can pass then.
 *
 * @param optional the failed requests without which the operator has done its work
 */
record Obstacles(List<Unknown> unknowns, List<String> optional, boolean exited, Assumptions assumptions) {
    private static final int SHOWN = 3;

    static Obstacles of(Run run, Assumptions assumptions) {
        Set<Unknown> unknowns = new LinkedHashSet<>();
        Set<String> optional = new LinkedHashSet<>();
        IntPredicate completed = completedSteps(run);
        for (Contact contact : run.contacts()) {
            String description = run.secrets().mask(contact.description());
            if (completed.test(contact.step())) {
                optional.add(description);
            } else {
                unknowns.add(Unknown.Kind.SERVERS.about(description.equals(contact.description()) ? contact.host() : "",
                        "the operator may need a server that does not run here: " + description));
            }
        }
        for (ApiCall call : run.denied().stream().filter(each -> !each.object().resource().equals("events")).toList()) {
            if (completed.test(call.step())) {
                optional.add(call.action());
            } else {
                unknowns.add(Unknown.Kind.FORBIDDEN.about(call.resource(),
                        "the operator lacks a permission: " + call.action()));
            }
        }
        run.gaps().stream().map(Unknown.Kind.UNSETTLED::of).forEach(unknowns::add);
        run.applied().stream().filter(step -> !step.unready().isEmpty()).findFirst().ifPresent(step -> unknowns.add(
                Unknown.Kind.UNREADY
                        .of("after " + step.title() + ", " + run.secrets().mask(Listing.of(step.unready(), SHOWN)))));
        if (!run.exit().isEmpty()) {
            unknowns.add(Unknown.Kind.NO_RESULT.of(run.exit()));
        } else if (run.calls().stream().noneMatch(call -> call.step() > 0 && call.isWrite())) {
            unknowns.add(Unknown.Kind.NO_RESULT
                    .of("the operator wrote nothing for the samples; check that it watches their kind and namespace"));
        }
        return new Obstacles(List.copyOf(unknowns), List.copyOf(optional), !run.exit().isEmpty(), assumptions);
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
    boolean blocked() {
        return exited || has(Unknown.Kind.SERVERS) || has(Unknown.Kind.FORBIDDEN);
    }

    /** Whether it is blocked, and has visibly not done its work. */
    boolean stuck() {
        return blocked() && (has(Unknown.Kind.UNREADY) || has(Unknown.Kind.NO_RESULT));
    }

    boolean any() {
        return !unknowns.stream().allMatch(assumptions::accepts);
    }
}
