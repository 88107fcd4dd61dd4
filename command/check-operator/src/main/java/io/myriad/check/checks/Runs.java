package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.check.input.Samples;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Grant;
import io.myriad.check.model.Run;
import io.myriad.check.run.Plan;
import io.myriad.check.run.Runner;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** The runs that several checks share. Each is made when it is first needed. */
public final class Runs {
    final Samples samples;
    final CheckRequest.Limits limits;
    final Runner runner;
    final Progress progress;
    private final List<Run> clean = new ArrayList<>();
    private final Set<Grant> used = new HashSet<>();
    private final Map<String, ApiCall> denied = new HashMap<>();

    public Runs(Runner runner, Samples samples, CheckRequest.Limits limits, Progress progress) {
        this.runner = runner;
        this.samples = samples;
        this.limits = limits;
        this.progress = progress;
    }

    /** Returns the first run without faults, or its repetition. */
    Run clean(boolean repetition) throws IOException, InterruptedException {
        while (clean.size() < (repetition ? 2 : 1)) {
            clean.add(run(clean.isEmpty() ? "Creating, revising and deleting the samples" : "Repeating that",
                    Plan.clean(samples, limits.quietPeriod())));
        }
        return clean.get(repetition ? 1 : 0);
    }

    /** Makes a run without faults, as a step of the progress display. An exit is an error, unless a permission is missing. */
    Run run(String title, Plan plan) throws IOException, InterruptedException {
        return progress.step(title, _ -> {
            Run run = run(plan);
            if (!run.exit().isEmpty() && run.denied().isEmpty()) {
                throw new UserError(run.exit());
            }
            return run;
        });
    }

    Run run(Plan plan) throws IOException, InterruptedException {
        Run run = runner.run(plan);
        run.calls().stream().filter(call -> !call.has(ApiCall.Trait.OTHER_USER)).flatMap(Grant::of).forEach(used::add);
        run.denied().forEach(call -> denied.putIfAbsent(call.action(), call));
        return run;
    }

    /** Returns the permissions that the requests of all runs so far have needed. */
    Set<Grant> used() {
        return Set.copyOf(used);
    }

    /** Returns a denied request for each action, from all runs so far. */
    Collection<ApiCall> denied() {
        return List.copyOf(denied.values());
    }
}
