package io.myriad.hollow.command;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.tree.JsonNodes;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.interpreter.shell.process.ProgramTime;

/**
 * Runs the commands, exec probes and hooks of a pod in virtual time. This can be slow, so call it on the
 * {@link io.myriad.interpreter.limit.ProgramExecutor}.
 */
public final class PodInterpreter {
    /** Maximum number of changes in the result of a probe or hook. The last result stays. */
    private static final int RESULTS_MAX = 64;
    private static final Ending.Unknown TOO_MUCH_WORK = new Ending.Unknown("the pod's commands exceed the work limit");

    private PodInterpreter() {}

    /**
     * Returns the outcome for all pods with the given inputs, unless it {@linkplain PodOutcome#needsPod needs the pod}.
     *
     * @param inputs the result of {@link PodInputs#of}
     * @param checkpoint see {@link Budget}
     */
    public static PodOutcome shared(String inputs, Runnable checkpoint) {
        JsonNode pod = JsonNodes.FACTORY.objectNode().set("spec", JsonMapper.shared().readTree(inputs));
        PodPrediction prediction = new PodPrediction(pod, null, checkpoint, bytes -> true);
        return new PodOutcome(outcomes(prediction), prediction.needsPod);
    }

    /**
     * Returns the outcome for one pod.
     *
     * @param pod the whole Pod object
     * @param checkpoint see {@link Budget}
     */
    public static PodOutcome individual(JsonNode pod, ObjectSource objects, Runnable checkpoint) {
        return new PodOutcome(outcomes(new PodPrediction(pod, objects, checkpoint, bytes -> true)), false);
    }

    private static Map<String, List<ContainerOutcome>> outcomes(PodPrediction pod) {
        List<List<ContainerPrediction>> runs = pod.run();
        Map<String, List<ContainerOutcome>> outcomes = new HashMap<>();
        for (int i = 0; i < runs.size(); i++) {
            outcomes.put(pod.containers.get(i).name(), runs.get(i).isEmpty()
                    ? List.of(new ContainerOutcome(TOO_MUCH_WORK, TOO_MUCH_WORK.cause(), millis -> TOO_MUCH_WORK,
                            Map.of()))
                    : runs.get(i).stream().map(PodInterpreter::outcome).toList());
        }
        return outcomes;
    }

    static ContainerOutcome outcome(ContainerPrediction run) {
        Map<Handler, NavigableMap<Long, Ending>> handlers = new EnumMap<>(Handler.class);
        for (Handler handler : Handler.values()) {
            if (run.hasExec(handler)) {
                handlers.put(handler, results(run, handler));
            }
        }
        return new ContainerOutcome(run.ending(), run.assumption(), SignalReactions.of(run), handlers);
    }

    /** Evaluates a handler at the start, and again whenever a file that it has read changes. */
    private static NavigableMap<Long, Ending> results(ContainerPrediction run, Handler handler) {
        // A postStart hook that has failed before the command ran may have been waiting for its files.
        if (handler == Handler.POST_START && run.postStart() instanceof Ending.Exit exit && exit.code() == 0) {
            return new TreeMap<>(Map.of(0L, exit));
        }
        NavigableMap<Long, Ending> results = new TreeMap<>(Map.of(0L, TOO_MUCH_WORK));
        if (run.pod.isExhausted()) {
            return results;
        }
        Budget budget = run.pod.newBudget(ContainerPrediction.HANDLER_WORK_MAX);
        long end = run.ending() instanceof Ending.Exit exit ? exit.millis() : ProgramTime.FOREVER.toMillis();
        long millis = 0;
        try {
            while (results.size() < RESULTS_MAX) {
                ContainerPrediction.HandlerResult result = run.handle(handler, millis, budget, true);
                if (budget.spent() > ContainerPrediction.HANDLER_WORK_MAX) {
                    break;
                }
                if (!result.ending().equals(results.lastEntry().getValue())) {
                    results.put(millis, result.ending());
                }
                if (handler == Handler.POST_START || result.validMillis() > end - millis) {
                    break;
                }
                millis += Math.max(1, result.validMillis());
            }
        } catch (LimitException e) {
            return results;
        }
        return results;
    }
}
