package io.myriad.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.ReinvocablePlugin;
import io.myriad.apiserver.admission.Reinvocation;
import io.myriad.cel.CostBudget;

/**
 * The admission plugin for MutatingAdmissionPolicy. Applies matching policies one after the other, before webhooks.
 * Policies with {@code reinvocationPolicy: IfNeeded} run again if the object was changed after them.
 */
public final class MutatingPolicies implements ReinvocablePlugin {
    /** Identifies an invocation across reinvocation, even if the policy was updated in between. */
    private record Key(String policy, String binding, String namespace, String parameter) {
        static Key of(Invocation invocation) {
            ObjectNode parameter = invocation.parameter();
            return new Key(invocation.policy().name(), invocation.binding().name(), field(parameter, "namespace"),
                    field(parameter, "name"));
        }

        private static String field(@Nullable ObjectNode parameter, String name) {
            return parameter == null ? "" : parameter.path("metadata").path(name).asString("");
        }
    }

    /** An error in evaluating or applying a policy. */
    private record Failure(String text, StatusReason reason) {}

    private final Invocations invocations;

    /** @param invocations finds the matching mutating policies */
    public MutatingPolicies(Invocations invocations) {
        this.invocations = invocations;
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.values());
    }

    @Override
    public boolean readsObjects(AdmissionPlugin.Attributes write) {
        return invocations.matchesRules(write);
    }

    @Override
    public void admit(AdmissionPlugin.Attributes write, Reinvocation.PluginState turn) {
        if (write.operation() == Operation.DELETE) {
            return; // there is no object to mutate
        }
        List<Invocation> found = invocations.of(write);
        List<Failure> failures = new ArrayList<>();
        for (Invocation invocation : found) {
            if (!invocation.failure().isEmpty()) {
                fail(invocation, invocation.failure(), StatusReason.FORBIDDEN, failures);
            }
        }
        for (Invocation invocation : found) {
            if (invocation.failure().isEmpty()) {
                run(invocation, write, turn, failures);
            }
        }
        if (!failures.isEmpty()) {
            throw refusal(write, failures);
        }
    }

    private static void fail(Invocation invocation, String why, StatusReason reason, List<Failure> failures) {
        if (!invocation.policy().ignoresFailure()) {
            failures.add(new Failure("policy '" + invocation.policy().name() + "' with binding '"
                    + invocation.binding().name() + "' denied request: " + why, reason));
        }
    }

    private void run(Invocation invocation, AdmissionPlugin.Attributes write, Reinvocation.PluginState turn,
            List<Failure> failures) {
        Program program = invocation.policy().program();
        Key key = Key.of(invocation);
        Map<String, Object> inputs = Invocations.withParameter(invocations.inputs(write, invocation.version()),
                invocation);
        try {
            if (!program.applies(inputs)) {
                return;
            }
        } catch (Expression.Failure e) {
            fail(invocation, String.valueOf(e.getMessage()), StatusReason.INVALID, failures);
            return;
        }
        if (!turn.shouldInvoke(key)) {
            return;
        }
        boolean changed = false;
        for (Mutation mutation : program.mutations()) {
            try {
                changed |= change(mutation, invocation, inputs, write);
            } catch (Expression.Failure e) {
                fail(invocation, String.valueOf(e.getMessage()), StatusReason.INVALID, failures);
            }
        }
        turn.recordInvocation(key, invocation.policy().reinvokeIfNeeded(), changed);
    }

    /** Applies one mutation and returns whether it changed the object. */
    private boolean change(Mutation mutation, Invocation invocation, Map<String, Object> inputs,
            AdmissionPlugin.Attributes write) {
        AdmittedObjects objects = invocations.objects();
        AdmittedObjects.Version version = invocation.version();
        ObjectNode stored = write.object();
        ObjectNode shown = objects.toMatchedVersion(stored, write, version);
        if (stored == null || shown == null) {
            return false;
        }
        inputs.put("object", Invocations.value(shown));
        Map<String, Object> all = invocation.policy().program().withVariables(inputs,
                CostBudget.ofRequest());
        ObjectNode changed = objects.toRequestVersion(mutation.apply(shown, all, objects, version), write, version);
        if (changed.equals(stored)) {
            return false;
        }
        stored.removeAll();
        stored.setAll(changed);
        return true;
    }

    private static StatusException refusal(AdmissionPlugin.Attributes write, List<Failure> failures) {
        Status forbidden = write.forbidden("").status();
        Status.Details details = forbidden.details();
        List<Status.Cause> causes = failures.stream().map(failure -> new Status.Cause("", failure.text, "")).toList();
        return new StatusException(new Status(StatusReason.FORBIDDEN.code(), failures.getFirst().reason,
                failures.getFirst().text,
                details == null
                        ? null
                        : new Status.Details(details.name(), details.group(), details.kind(), details.uid(), causes,
                                0)));
    }
}
