package io.myriad.apiserver.kind.core.pod;

import java.util.function.BiPredicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Check;

/** Forbids a terminated container to leave that state, unless a restart rule or restart policy restarts it. */
final class ContainerTransitions {
    private ContainerTransitions() {}

    /** @param old the pod before the update of its status */
    static void validate(Check status, JsonNode old) {
        JsonNode spec = old.path("spec");
        validate(status, old, "containerStatuses", (name, code) -> mayRestart(spec, "containers", name, code));
        validate(status, old, "initContainerStatuses", (name, code) -> status.has(Feature.INIT_CONTAINER_RESTART_RULES)
                ? mayRestart(spec, "initContainers", name, code)
                : restartsWithoutRules(spec, name, code));
        validate(status, old, "ephemeralContainerStatuses", (name, code) -> false);
    }

    private static void validate(Check status, JsonNode old, String list, BiPredicate<String, Integer> mayRestart) {
        for (JsonNode before : old.path("status").path(list)) {
            JsonNode ended = before.path("state").path("terminated");
            String name = before.path("name").stringValue("");
            if (ended.isObject() && !mayRestart.test(name, ended.path("exitCode").intValue(0))) {
                status.at(list).items(now -> {
                    if (now.at("name").text().equals(name) && !now.at("state").at("terminated").present()) {
                        now.at("state").forbidden("may not be transitioned to non-terminated state");
                    }
                });
            }
        }
    }

    /** Whether a container of the given list of a pod's spec may start again after it has exited with this code. */
    static boolean mayRestart(JsonNode spec, String list, String name, int exitCode) {
        return mayRestartAll(spec) || spec.path(list).valueStream()
                .anyMatch(one -> one.path("name").stringValue("").equals(name) && restarts(spec, one, exitCode));
    }

    /** Whether a container has a rule that restarts all containers. */
    static boolean mayRestartAll(JsonNode spec) {
        return Stream.of("initContainers", "containers").flatMap(list -> spec.path(list).valueStream())
                .flatMap(container -> container.path("restartPolicyRules").valueStream())
                .anyMatch(rule -> rule.path("action").stringValue("").equals("RestartAllContainers"));
    }

    /** Whether an init container is a sidecar, or the restart policy of its pod restarts it. */
    private static boolean restartsWithoutRules(JsonNode spec, String name, int exitCode) {
        return restarts(spec, MissingNode.getInstance(), exitCode)
                || spec.path("initContainers").valueStream().anyMatch(
                        one -> one.path("name").stringValue("").equals(name) && ContainerValidation.isSidecar(one));
    }

    private static boolean restarts(JsonNode spec, JsonNode container, int exitCode) {
        String policy = container.path("restartPolicy").stringValue(spec.path("restartPolicy").stringValue("Always"));
        return policy.equals("Always") || (policy.equals("OnFailure") && exitCode != 0)
                || container.path("restartPolicyRules").valueStream()
                        .anyMatch(rule -> matches(rule.path("exitCodes"), exitCode));
    }

    private static boolean matches(JsonNode exitCodes, int exitCode) {
        boolean listed = exitCodes.path("values").valueStream().anyMatch(value -> value.intValue(0) == exitCode);
        return exitCodes.path("operator").stringValue("").equals(listed ? "In" : "NotIn");
    }
}
