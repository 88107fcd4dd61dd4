package io.myriad.controller.job;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.controller.model.JobPod;
import io.myriad.controller.model.Pod;

/**
 * A Job's pod failure policy.
 *
 * @param rules the rules, of which the first match applies
 */
record FailurePolicy(JsonNode rules) {
    /**
     * The result of matching a failed pod against the policy.
     *
     * @param action the action of the matching rule, or empty
     * @param message the failure message if the Job must fail immediately, otherwise null
     */
    record Verdict(String action, @Nullable String message) {
        private static final Verdict COUNTED = new Verdict("", null);

        boolean ignored() {
            return action.equals("Ignore");
        }

        boolean failsIndex() {
            return action.equals("FailIndex");
        }
    }

    Verdict judge(Pod pod) {
        JobPod counted = pod.job();
        JobPod.Termination ending = counted == null ? null : counted.ending();
        if (ending == null) {
            return Verdict.COUNTED;
        }
        for (int i = 0; i < rules.size(); i++) {
            JsonNode rule = rules.get(i);
            String found = rule.path("onExitCodes").isObject()
                    ? exit(rule.path("onExitCodes"), ending.exits(), pod)
                    : condition(rule.path("onPodConditions"), ending.conditions(), pod);
            if (found != null) {
                String action = rule.path("action").asString("");
                return new Verdict(action, action.equals("FailJob")
                        ? found + " matching FailJob rule at index " + i
                        : null);
            }
        }
        return Verdict.COUNTED;
    }

    private static @Nullable String exit(JsonNode wanted, List<JobPod.Exit> exits, Pod pod) {
        String container = wanted.path("containerName").asString("");
        boolean among = wanted.path("operator").asString("").equals("In");
        for (JobPod.Exit exit : exits) {
            boolean listed = wanted.path("values").valueStream().anyMatch(code -> code.asInt(0) == exit.code());
            if (exit.code() != 0 && listed == among && (container.isEmpty() || container.equals(exit.container()))) {
                return "Container " + exit.container() + " for pod " + pod.meta().key() + " failed with exit code "
                        + exit.code();
            }
        }
        return null;
    }

    private static @Nullable String condition(JsonNode wanted, List<JobPod.Condition> conditions, Pod pod) {
        for (JobPod.Condition condition : conditions) {
            for (JsonNode pattern : wanted) {
                if (pattern.path("type").asString("").equals(condition.type())
                        && pattern.path("status").asString("True").equals(condition.status())) {
                    return "Pod " + pod.meta().key() + " has condition " + condition.type();
                }
            }
        }
        return null;
    }
}
