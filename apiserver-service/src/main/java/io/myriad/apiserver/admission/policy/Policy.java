package io.myriad.apiserver.admission.policy;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.apiserver.admission.webhook.MatchConstraints;

/**
 * A decoded admission policy. Immutable and thread-safe; its expressions are compiled when the first matching request
 * arrives.
 */
public final class Policy {
    private final String name;
    private final MatchConstraints constraints;
    private final boolean ignoresFailure;
    private final boolean reinvokeIfNeeded;
    private final @Nullable GroupVersionKind parameterKind;
    private final JsonNode spec;
    private volatile @Nullable Program program;

    private Policy(JsonNode policy) {
        this.name = policy.path("metadata").path("name").asString("");
        this.spec = policy.path("spec");
        this.constraints = MatchConstraints.of(spec.path("matchConstraints"));
        this.ignoresFailure = spec.path("failurePolicy").asString("Fail").equals("Ignore");
        this.reinvokeIfNeeded = spec.path("reinvocationPolicy").asString("").equals("IfNeeded");
        JsonNode kind = spec.path("paramKind");
        this.parameterKind = kind.isObject() ? kind(kind) : null;
    }

    /** Reads a ValidatingAdmissionPolicy or a MutatingAdmissionPolicy. */
    public static Policy of(JsonNode policy) {
        return new Policy(policy);
    }

    private static GroupVersionKind kind(JsonNode node) {
        String apiVersion = node.path("apiVersion").asString("");
        int slash = apiVersion.indexOf('/');
        return new GroupVersionKind(slash < 0 ? "" : apiVersion.substring(0, slash), apiVersion.substring(slash + 1),
                node.path("kind").asString(""));
    }

    String name() {
        return name;
    }

    MatchConstraints constraints() {
        return constraints;
    }

    /** Whether the {@code failurePolicy} is {@code Ignore}. */
    boolean ignoresFailure() {
        return ignoresFailure;
    }

    /** Whether the {@code reinvocationPolicy} is {@code IfNeeded}. */
    boolean reinvokeIfNeeded() {
        return reinvokeIfNeeded;
    }

    /** Returns the {@code paramKind}, or null if the policy has no parameters. */
    @Nullable
    GroupVersionKind parameterKind() {
        return parameterKind;
    }

    Program program() {
        Program known = program;
        if (known == null) {
            known = Program.of(spec);
            program = known;
        }
        return known;
    }
}
