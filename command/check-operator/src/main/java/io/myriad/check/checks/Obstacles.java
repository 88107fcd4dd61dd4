package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.List;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.Run;

/**
 * What has kept the operator from doing all of its work in a clean run. No check can pass then.
 *
 * @param blocked whether it needs something that the cluster does not provide: a permission, or its application
 */
record Obstacles(List<String> reasons, boolean blocked) {
    private static final int SHOWN = 3;

    static Obstacles of(Run run) {
        List<String> reasons = new ArrayList<>();
        if (!run.contacts().isEmpty()) {
            reasons.add("the operator waits for a server that does not run here, since pods are simulated: "
                    + Listing.of(run.contacts(), SHOWN));
        }
        if (run.denied().stream().anyMatch(call -> !call.object().resource().equals("events"))) {
            reasons.add("the operator lacks a permission: "
                    + Listing.of(run.denied().stream().map(ApiCall::action).distinct().toList(), SHOWN));
        }
        if (!run.exit().isEmpty()) {
            reasons.add(run.exit());
        }
        boolean blocked = !reasons.isEmpty();
        reasons.addAll(run.gaps());
        run.steps().stream().filter(step -> step.action() == Run.Action.APPLY && !step.unready().isEmpty()).findFirst()
                .ifPresent(step -> reasons.add("after " + step.title() + ", " + Listing.of(step.unready(), SHOWN)));
        if (!blocked && run.calls().stream().noneMatch(call -> call.step() > 0 && call.isWrite())) {
            reasons.add("the operator wrote nothing for the samples; check that it watches their kind and namespace");
        }
        return new Obstacles(reasons, blocked);
    }

    boolean any() {
        return !reasons.isEmpty();
    }
}
