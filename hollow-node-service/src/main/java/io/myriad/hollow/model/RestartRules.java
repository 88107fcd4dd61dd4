package io.myriad.hollow.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

/**
 * Decides what follows the exit of a container: the first of its {@code restartPolicyRules} that matches, otherwise its
 * own restart policy or the pod's.
 */
public record RestartRules(Policy policy, List<Rule> rules) {
    /** A {@code restartPolicy}. */
    public enum Policy {
        ALWAYS, ON_FAILURE, NEVER
    }

    /** What the kubelet does after an exit. */
    public enum Action {
        NONE, RESTART, RESTART_ALL
    }

    /** @param in whether the rule matches the listed exit codes, rather than all others */
    record Rule(Action action, boolean in, Set<Integer> exitCodes) {}

    /** Reads the rules of a container of the given kind in a pod with the given spec. */
    static RestartRules of(JsonNode spec, JsonNode container, Container.Kind kind) {
        String text = container.path("restartPolicy").asString(spec.path("restartPolicy").asString(""));
        Policy policy = switch (kind == Container.Kind.EPHEMERAL ? "Never" : text) {
            case "OnFailure" -> Policy.ON_FAILURE;
            case "Never" -> Policy.NEVER;
            default -> kind == Container.Kind.INIT ? Policy.ON_FAILURE : Policy.ALWAYS;
        };
        return new RestartRules(policy,
                container.path("restartPolicyRules").valueStream().map(RestartRules::rule).toList());
    }

    private static Rule rule(JsonNode rule) {
        JsonNode exitCodes = rule.path("exitCodes");
        return new Rule(
                rule.path("action").asString("").equals("RestartAllContainers") ? Action.RESTART_ALL : Action.RESTART,
                exitCodes.path("operator").asString("").equals("In"),
                exitCodes.path("values").valueStream().map(JsonNode::asInt).collect(Collectors.toUnmodifiableSet()));
    }

    public Action after(int exitCode) {
        for (Rule rule : rules) {
            if (rule.exitCodes.contains(exitCode) == rule.in) {
                return rule.action;
            }
        }
        return policy == Policy.ALWAYS || (policy == Policy.ON_FAILURE && exitCode != 0) ? Action.RESTART : Action.NONE;
    }

    public boolean mayRestartAll() {
        return !rules.isEmpty() && rules.stream().anyMatch(rule -> rule.action == Action.RESTART_ALL);
    }
}
