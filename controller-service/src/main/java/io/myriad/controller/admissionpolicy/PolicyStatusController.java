package io.myriad.controller.admissionpolicy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.custom.Structural;
import io.myriad.api.tree.JsonNodes;
import io.myriad.cel.admission.PolicyTypeCheck;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/**
 * Type-checks the expressions of a ValidatingAdmissionPolicy against the matched kinds, and writes warnings to its
 * status. The result does not affect enforcement.
 */
public final class PolicyStatusController implements LoopController {
    private static final String MANAGER = "validatingadmissionpolicy-status";

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<ObjectNode> policies;
    private final ControlLoop<ObjectKey> loop;

    public PolicyStatusController(int workers, Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        // Only policies that still need checking are cached.
        this.policies = context.informers().own(InformerSpec.<ObjectNode>of(Resources.VALIDATING_ADMISSION_POLICIES,
                object -> isChecked(object.tree()) ? null : object.copy()));
        this.loop = ControlLoop.over(policies, context, workers, this::reconcile);
        policies.addHandler(InformerHandler.ofKey(loop::enqueue));
    }

    private static boolean isChecked(JsonNode policy) {
        return policy.path("metadata").path("generation").asLong(0) <= policy.path("status").path("observedGeneration")
                .asLong(0);
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        ObjectNode policy = policies.get(key);
        if (policy == null) {
            return Requeue.NONE;
        }
        ObjectNode applied = JsonNodes.FACTORY.objectNode()
                .put("apiVersion", Resources.VALIDATING_ADMISSION_POLICIES.apiVersion())
                .put("kind", "ValidatingAdmissionPolicy");
        applied.putObject("metadata").put("name", key.name());
        ObjectNode status = applied.putObject("status").put("observedGeneration",
                policy.path("metadata").path("generation").asLong(0));
        ArrayNode warnings = warnings(policy.path("spec"));
        ObjectNode checked = status.putObject("typeChecking");
        if (!warnings.isEmpty()) {
            checked.set("expressionWarnings", warnings);
        }
        context.client().apply(ApiPath.of(Resources.VALIDATING_ADMISSION_POLICIES).named(key.name()).sub("status"),
                MANAGER, true, applied);
        return Requeue.NONE;
    }

    private record KindCheck(GroupVersionKind kind, PolicyTypeCheck check) {}

    private ArrayNode warnings(JsonNode spec) {
        List<KindCheck> checks = checks(spec);
        ArrayNode warnings = JsonNodes.FACTORY.arrayNode();
        int index = 0;
        for (JsonNode validation : spec.path("validations")) {
            for (String field : List.of("expression", "messageExpression")) {
                String expression = validation.path(field).asString("");
                String warning = expression.isEmpty() ? "" : warning(checks, expression);
                if (!warning.isEmpty()) {
                    warnings.addObject().put("fieldRef", "spec.validations[" + index + "]." + field).put("warning",
                            warning);
                }
            }
            index++;
        }
        return warnings;
    }

    private static String warning(List<KindCheck> checks, String expression) {
        List<String> problems = new ArrayList<>();
        for (KindCheck one : checks) {
            String problem = one.check.problem(expression);
            if (!problem.isEmpty()) {
                problems.add(one.kind.group() + "/" + one.kind.version() + ", Kind=" + one.kind.kind() + ": "
                        + problem + "\n");
            }
        }
        return String.join("\n", problems);
    }

    private List<KindCheck> checks(JsonNode spec) {
        long now = context.nanoTime().getAsLong();
        Map<String, KindSchemas> documents = new HashMap<>();
        GroupVersionKind parameters = GroupVersionKind.of(spec.path("paramKind").path("apiVersion").asString(""),
                spec.path("paramKind").path("kind").asString(""));
        Structural parameterSchema = parameters.kind().isEmpty() ? null : schema(parameters, documents);
        List<KindCheck> checks = new ArrayList<>();
        for (GroupVersionKind kind : MatchedKinds.of(spec, resource -> kindOf(resource, now))) {
            Structural schema = schema(kind, documents);
            if (schema != null) {
                checks.add(new KindCheck(kind, new PolicyTypeCheck(spec, schema, parameterSchema)));
            }
        }
        return checks;
    }

    /** Resolves a resource's kind. An unknown resource refreshes discovery, at most once per check. */
    private @Nullable GroupVersionKind kindOf(GroupVersionResource resource, long now) {
        GroupVersionKind known = discovery.known().kindOf(resource);
        return known != null ? known : discovery.since(now).kindOf(resource);
    }

    private @Nullable Structural schema(GroupVersionKind kind, Map<String, KindSchemas> documents) {
        String path = "/openapi/v3/" + (kind.group().isEmpty() ? "api/" : "apis/") + kind.apiVersion();
        return documents.computeIfAbsent(path, this::document).find(kind);
    }

    private KindSchemas document(String path) {
        try {
            return new KindSchemas(context.client().send(ApiRequest.of("GET", path)).tree());
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return new KindSchemas(JsonNodes.FACTORY.objectNode());
            }
            throw e;
        }
    }
}
