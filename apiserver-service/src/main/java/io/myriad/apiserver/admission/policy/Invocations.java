package io.myriad.apiserver.admission.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.apiserver.admission.Configurations;
import io.myriad.apiserver.admission.webhook.Matcher;
import io.myriad.apiserver.admission.webhook.Review;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.authorization.UserAccess;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.cel.AuthorizerFunctions;
import io.myriad.cel.admission.AdmissionExpression;

/**
 * Finds the policies and bindings that match a request, and prepares the variables of their expressions. Thread-safe.
 */
public final class Invocations {
    private static final Set<String> CONFIGURATIONS = Set.of("validatingadmissionpolicies.admissionregistration.k8s.io",
            "validatingadmissionpolicybindings.admissionregistration.k8s.io",
            "mutatingadmissionpolicies.admissionregistration.k8s.io",
            "mutatingadmissionpolicybindings.admissionregistration.k8s.io");

    private final Configurations<Policy> policies;
    private final Configurations<Binding> bindings;
    private final Matcher matcher;
    private final AdmittedObjects objects;
    private final Parameters parameters;
    private final Authorizer authorizer;

    /**
     * @param policies all validating or all mutating policies
     * @param bindings the bindings of those policies
     * @param lookup reads namespaces and parameter objects
     * @param objects the served kinds and their versions
     * @param authorizer backs the CEL variable {@code authorizer}
     */
    public Invocations(Configurations<Policy> policies, Configurations<Binding> bindings, ObjectLookup lookup,
            AdmittedObjects objects, Authorizer authorizer) {
        this.authorizer = authorizer;
        this.policies = policies;
        this.bindings = bindings;
        this.matcher = new Matcher(lookup, objects);
        this.objects = objects;
        this.parameters = new Parameters(lookup, objects);
    }

    AdmittedObjects objects() {
        return objects;
    }

    /** Whether the resource rules of any policy match the request, regardless of its objects. */
    boolean matchesRules(AdmissionPlugin.Attributes write) {
        for (Policy policy : policies(write)) {
            if (matcher.matchesRules(policy.constraints(), write)) {
                return true;
            }
        }
        return false;
    }

    private List<Policy> policies(AdmissionPlugin.Attributes write) {
        return policies.of(write, isConfiguration(write), Comparator.comparing(Policy::name));
    }

    private static boolean isConfiguration(AdmissionPlugin.Attributes write) {
        return CONFIGURATIONS.contains(write.resource().groupResource());
    }

    /** Returns one invocation per matching binding and parameter object, sorted by policy and binding name. */
    List<Invocation> of(AdmissionPlugin.Attributes write) {
        List<Policy> known = policies(write);
        if (known.isEmpty()) {
            return List.of();
        }
        List<Binding> all = bindings.of(write, isConfiguration(write), Comparator.comparing(Binding::name));
        List<Invocation> found = new ArrayList<>();
        for (Policy policy : known) {
            List<Binding> own = all.stream().filter(binding -> binding.policy().equals(policy.name())).toList();
            AdmittedObjects.Version version = own.isEmpty() ? null : matcher.version(policy.constraints(), write);
            if (version != null) {
                own.stream().filter(binding -> matcher.matchesBinding(binding.constraints(), write))
                        .forEach(binding -> add(policy, binding, version, write, found));
            }
        }
        return found;
    }

    private void add(Policy policy, Binding binding, AdmittedObjects.Version version, AdmissionPlugin.Attributes write,
            List<Invocation> found) {
        try {
            for (ObjectNode parameter : parameters.of(policy, binding, write)) {
                found.add(new Invocation(policy, binding, version, parameter, ""));
            }
        } catch (Parameters.UnresolvedException e) {
            found.add(new Invocation(policy, binding, version, null,
                    "failed to configure binding: " + e.getMessage()));
        }
    }

    /** Returns the CEL activation for the request's current state, without {@code variables} and {@code params}. */
    Map<String, Object> inputs(AdmissionPlugin.Attributes write, AdmittedObjects.Version version) {
        ObjectNode request = Review.request("", write, version, null, null);
        request.remove(List.of("uid", "object", "oldObject"));
        boolean inNamespace = !write.namespace().isEmpty() && !write.resource().groupResource().equals("namespaces");
        Map<String, Object> inputs = new HashMap<>(
                AuthorizerFunctions.variables(new UserAccess(authorizer, write.user()),
                        write.resource().group(), write.resource().resource(), write.subresource(), write.namespace(),
                        write.name()));
        inputs.put("object", value(objects.toMatchedVersion(write.object(), write, version)));
        inputs.put("oldObject", value(objects.toMatchedVersion(write.oldObject(), write, version)));
        inputs.put("request", value(request));
        JsonNode namespace = inNamespace ? matcher.namespace(write.namespace()) : null;
        inputs.put("namespaceObject", value(namespace));
        return inputs;
    }

    /** Returns the CEL activation with the invocation's {@code params} added. */
    static Map<String, Object> withParameter(Map<String, Object> inputs, Invocation invocation) {
        Map<String, Object> all = new HashMap<>(inputs);
        all.put("params", value(invocation.parameter()));
        return all;
    }

    static Object value(@Nullable JsonNode node) {
        return AdmissionExpression.value(node == null ? JsonNodes.FACTORY.nullNode() : node);
    }
}
