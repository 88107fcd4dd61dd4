package io.myriad.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.cel.CostBudget;

/**
 * The admission plugin for ValidatingAdmissionPolicy. A violated policy rejects the request, causes a warning, or is
 * recorded in the audit event.
 */
public final class ValidatingPolicies implements AdmissionPlugin {
    /** A denial: its message, without the object's name, and its status reason. */
    private record Denied(String text, StatusReason reason) {}

    private final Invocations invocations;
    private final PolicyMetrics metrics;

    /**
     * @param invocations finds the matching validating policies
     * @param registry the registry for policy metrics
     */
    public ValidatingPolicies(Invocations invocations, MeterRegistry registry) {
        this.invocations = invocations;
        this.metrics = new PolicyMetrics(registry);
    }

    @Override
    public String name() {
        return "ValidatingAdmissionPolicy";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.values());
    }

    @Override
    public boolean readsObjects(Attributes write) {
        return invocations.matchesRules(write);
    }

    @Override
    public void validate(Attributes write) {
        List<Invocation> found = invocations.of(write);
        if (found.isEmpty()) {
            return; // the common case
        }
        List<Denied> denied = new ArrayList<>();
        Map<AdmittedObjects.Version, Map<String, Object>> inputs = new HashMap<>();
        AuditAnnotations notes = new AuditAnnotations();
        for (Invocation invocation : found) {
            Map<String, Object> shown = invocation.failure().isEmpty()
                    ? inputs.computeIfAbsent(invocation.version(), version -> invocations.inputs(write, version))
                    : Map.of();
            run(invocation, shown, write, denied, notes);
        }
        notes.publish(write.warnings());
        if (!denied.isEmpty()) {
            throw refusal(write, denied.getFirst());
        }
    }

    private void run(Invocation invocation, Map<String, Object> shown, Attributes write, List<Denied> denied,
            AuditAnnotations notes) {
        Policy policy = invocation.policy();
        String names = "ValidatingAdmissionPolicy '" + policy.name() + "' with binding '"
                + invocation.binding().name() + "'";
        if (!invocation.failure().isEmpty()) {
            if (!policy.ignoresFailure()) {
                denied.add(new Denied(names + " denied request: " + invocation.failure(), StatusReason.INVALID));
            }
            return;
        }
        Program program = policy.program();
        Map<String, Object> inputs = Invocations.withParameter(shown, invocation);
        long start = System.nanoTime();
        try {
            if (!program.applies(inputs)) {
                return;
            }
        } catch (Expression.Failure e) {
            metrics.checked(invocation, policy.ignoresFailure(), String.valueOf(e.getMessage()), start);
            if (!policy.ignoresFailure()) {
                act(invocation, names, 0, denial(e), write, denied, notes);
            }
            return;
        }
        CostBudget budget = CostBudget.ofRequest();
        Map<String, Object> all = program.withVariables(inputs, budget);
        for (int i = 0; i < program.validations().size(); i++) {
            start = System.nanoTime();
            Validation.Denial denial;
            boolean ignored = false;
            try {
                denial = program.validations().get(i).check(all, budget);
            } catch (Expression.Failure e) {
                denial = denial(e);
                ignored = policy.ignoresFailure();
            }
            if (denial != null) {
                metrics.checked(invocation, ignored, denial.message(), start);
            }
            if (denial != null && !ignored) {
                act(invocation, names, i, denial, write, denied, notes);
            }
        }
        for (Expression.Failure failure : notes.add(policy.name(), program, inputs)) {
            if (!policy.ignoresFailure()) {
                denied.add(new Denied(names + " denied request: " + failure.getMessage(), StatusReason.INVALID));
            }
        }
    }

    private static Validation.Denial denial(Expression.Failure failure) {
        return new Validation.Denial(String.valueOf(failure.getMessage()), StatusReason.INVALID);
    }

    private static void act(Invocation invocation, String names, int index, Validation.Denial denial, Attributes write,
            List<Denied> denied, AuditAnnotations notes) {
        Binding binding = invocation.binding();
        if (binding.actions().contains("Deny")) {
            denied.add(new Denied(names + " denied request: " + denial.message(), denial.reason()));
        }
        if (binding.actions().contains("Audit")) {
            notes.failed(binding, index, denial.message());
        }
        if (binding.actions().contains("Warn")) {
            write.warnings().accept("Validation failed for " + names + ": " + denial.message());
        }
    }

    private static StatusException refusal(Attributes write, Denied denied) {
        Status forbidden = write.forbidden(denied.text).status();
        Status.Details details = forbidden.details();
        Status.Details with = details == null
                ? null
                : new Status.Details(details.name(), details.group(), details.kind(), details.uid(),
                        List.of(new Status.Cause("", denied.text, "")), details.retryAfterSeconds());
        return new StatusException(
                new Status(denied.reason.code(), denied.reason, forbidden.message(), with));
    }
}
