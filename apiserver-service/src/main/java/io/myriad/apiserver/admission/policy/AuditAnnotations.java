package io.myriad.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.admission.WarningRecorder;
import io.myriad.cel.CostBudget;

/** Collects the audit annotations of policies for one request. Used by one thread. */
final class AuditAnnotations {
    private static final String FAILURES = "validation.policy.admission.k8s.io/validation_failure";
    private static final int MAX_FAILURES = 50;
    private static final int MAX_CHARACTERS = 10 * 1024;

    private final Map<String, Set<String>> values = new LinkedHashMap<>();
    private final ArrayNode failures = JsonNodes.FACTORY.arrayNode();

    /** Records a failed validation for a binding with the {@code Audit} action. */
    void failed(Binding binding, int index, String message) {
        if (failures.size() < MAX_FAILURES) {
            ObjectNode failure = failures.addObject().put("message", message).put("policy", binding.policy())
                    .put("binding", binding.name()).put("expressionIndex", index);
            binding.actions().stream().sorted().forEach(failure.putArray("validationActions")::add);
        }
    }

    /** Evaluates a policy's audit annotations and returns the evaluation errors. */
    List<Expression.Failure> add(String policy, Program program, Map<String, Object> inputs) {
        List<Expression.Failure> failed = new ArrayList<>();
        if (program.annotations().isEmpty()) {
            return failed;
        }
        CostBudget budget = CostBudget.ofRequest();
        Map<String, Object> all = program.withVariables(inputs, budget);
        for (Program.AuditAnnotation annotation : program.annotations()) {
            try {
                if (annotation.value().evaluate(all, budget) instanceof String text && !text.isBlank()) {
                    String value = text.strip();
                    values.computeIfAbsent(policy + "/" + annotation.key(), first -> new LinkedHashSet<>())
                            .add(value.substring(0, Math.min(MAX_CHARACTERS, value.length())));
                }
            } catch (Expression.Failure e) {
                failed.add(e);
            }
        }
        return failed;
    }

    void publish(WarningRecorder recorder) {
        values.forEach((key, several) -> recorder.annotate(key, String.join(", ", several)));
        if (!failures.isEmpty()) {
            recorder.annotate(FAILURES, failures.toString());
        }
    }
}
