package io.myriad.apiserver.registry.subresource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.registry.DeleteOptions;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.Result;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.registry.Writes;
import io.myriad.apiserver.storage.CachedObject;

/**
 * Evicts pods within the limits of their PodDisruptionBudgets. The budget's status is updated before the pod is
 * deleted, so that concurrent evictions cannot use the same disruption twice.
 */
public final class PodEviction {
    private static final GroupVersionKind KIND = new GroupVersionKind("policy", "v1", "Eviction");
    private static final String CAUSE = "DisruptionBudget";
    private static final int RETRY_SECONDS = 10;
    /** The maximum number of attempts, on conflicts, to delete a pod that is not subject to its budget. */
    private static final int MAX_ATTEMPTS = 20;
    /** The maximum size of {@code status.disruptedPods}; more entries mean that the disruption controller is stuck. */
    private static final int MAX_DISRUPTED_PODS = 2000;

    private final Registry registry;
    private final ServedResource budgets;
    private final BudgetIndex index;

    public PodEviction(Registry registry, ServedResource budgets) {
        this.registry = registry;
        this.budgets = budgets;
        this.index = new BudgetIndex(budgets.storage(), stored -> budgets.form().decode(stored));
    }

    /**
     * Evicts a pod.
     *
     * @param pods the pods resource
     * @param eviction the Eviction from the request
     * @param options its delete options
     * @param request identifies the pod
     * @throws StatusException 429 if a PodDisruptionBudget does not currently allow it
     */
    public Result evict(ServedResource pods, ObjectNode eviction, DeleteOptions options, WriteRequest request) {
        Metadata metadata = Metadata.of(eviction);
        Writes.matchNamespace(metadata, request.namespace());
        if (!metadata.name().equals(request.name())) {
            throw new StatusException(Status.badRequest("name in URL does not match name in Eviction object"));
        }
        if (eviction.path("deleteOptions").path(DeleteOptions.UNREADABLE).booleanValue(false)
                && registry.writes().features().isEnabled(Feature.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION)) {
            throw new StatusException(Status.invalid(KIND, request.name(),
                    List.of(FieldError.invalid("deleteOptions." + DeleteOptions.UNREADABLE, true,
                            "can not be set for pod eviction, try after removing the option"))));
        }
        AdmissionPlugin.Attributes attributes = new AdmissionPlugin.Attributes(AdmissionPlugin.Operation.CREATE,
                pods.name(), KIND, "eviction", request.namespace(), request.name(), request.user(), eviction, null,
                request.dryRun(), request.warnings());
        registry.writes().admission().admit(attributes);
        registry.writes().admission().validate(attributes);
        boolean versionGiven = options.resourceVersion() != null;
        ObjectNode pod = current(pods, request);
        for (int attempt = 1; ignoresBudgets(pod); attempt++) {
            try {
                // A pending pod may start running and become subject to a budget, so require the same resource version.
                boolean pinned = isPending(pod) && !versionGiven;
                delete(pods, options, pinned ? Metadata.of(pod).resourceVersion() : "", request);
                return new Result.Success(201, null);
            } catch (StatusException e) {
                if (versionGiven || attempt == MAX_ATTEMPTS || !isConflict(e)) {
                    throw e;
                }
            }
            pod = current(pods, request);
        }
        ObjectNode budget = budget(pod);
        if (budget != null && canEvictUnhealthy(pod, budget)) {
            try {
                // The pod was unhealthy but may recover: require this resource version, overriding the client's, as
                // upstream.
                delete(pods, options, Metadata.of(pod).resourceVersion(), request);
            } catch (StatusException e) {
                // Report a conflict as 429, which clients that drain nodes retry.
                throw isConflict(e) && !versionGiven ? budgetViolation(Metadata.of(budget).name()) : e;
            }
            return new Result.Success(201, null);
        }
        if (budget != null) {
            decrementBudget(Metadata.of(budget).name(), request);
        }
        delete(pods, options, "", request);
        return new Result.Success(201, null);
    }

    private static ObjectNode current(ServedResource pods, WriteRequest request) {
        CachedObject stored = pods.storage().get(request.namespace(), request.name(), "");
        if (stored == null) {
            throw pods.notFound(request.name());
        }
        return pods.form().decode(stored);
    }

    private static boolean isConflict(StatusException refused) {
        return refused.status().reason() == StatusReason.CONFLICT;
    }

    private static boolean isPending(ObjectNode pod) {
        return pod.path("status").path("phase").asString("").equals("Pending") && !Metadata.of(pod).isDeleting();
    }

    /** Whether the pod is pending, terminated or terminating, so that evicting it disrupts nothing. */
    private static boolean ignoresBudgets(ObjectNode pod) {
        return switch (pod.path("status").path("phase").asString("")) {
            case "Succeeded", "Failed", "Pending" -> true;
            default -> Metadata.of(pod).isDeleting();
        };
    }

    private @Nullable ObjectNode budget(ObjectNode pod) {
        String namespace = Metadata.of(pod).namespace();
        Map<String, String> labels = new HashMap<>();
        pod.path("metadata").path("labels").forEachEntry((key, value) -> labels.put(key, value.asString()));
        List<CachedObject> matching = index.selecting(namespace, labels);
        if (matching.size() > 1) {
            throw new StatusException(Status.of(StatusReason.UNKNOWN,
                    "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."));
        }
        return matching.isEmpty() ? null : budgets.form().decode(matching.getFirst());
    }

    private static boolean canEvictUnhealthy(ObjectNode pod, ObjectNode budget) {
        if (Conditions.isTrue(pod, "Ready")) {
            return false;
        }
        JsonNode status = budget.path("status");
        long desired = status.path("desiredHealthy").longValue(0);
        return budget.path("spec").path("unhealthyPodEvictionPolicy").asString("").equals("AlwaysAllow")
                || desired > 0 && status.path("currentHealthy").longValue(0) >= desired;
    }

    /** Decrements the budget's {@code disruptionsAllowed} and records the pod as disrupted. */
    private void decrementBudget(String name, WriteRequest request) {
        Modifier.modify(budgets, request.namespace(), name, Modifier.Preconditions.NONE, request.dryRun(), budget -> {
            ObjectNode status = budget.withObjectProperty("status");
            long allowed = status.path("disruptionsAllowed").longValue(0);
            requirePermitted(budget, name, status, allowed);
            status.put("disruptionsAllowed", allowed - 1);
            status.withObjectProperty("disruptedPods").put(request.name(),
                    Timestamps.format(registry.writes().now()));
            if (allowed == 1) {
                Conditions.set(budget, "DisruptionAllowed", "False", "InsufficientPods", "", registry.writes().now())
                        .put("observedGeneration", status.path("observedGeneration").longValue(0));
            }
        });
    }

    private static void requirePermitted(ObjectNode budget, String name, ObjectNode status, long allowed) {
        if (status.path("observedGeneration").longValue(0) < Metadata.of(budget).generation()) {
            throw budgetViolation(name);
        }
        if (allowed < 0) {
            String why = "pdb disruptions allowed is negative";
            throw forbidden(name, why, why);
        }
        if (status.path("disruptedPods").size() > MAX_DISRUPTED_PODS) {
            throw forbidden(name,
                    "DisruptedPods map too big - too many evictions not confirmed by PDB controller",
                    "too many pending evictions not confirmed by PDB controller");
        }
        if (allowed == 0) {
            throw tooMany("The disruption budget " + name + why(budget, status), 0);
        }
    }

    private static String why(ObjectNode budget, ObjectNode status) {
        ObjectNode condition = Conditions.find(budget, "DisruptionAllowed");
        boolean told = condition != null && condition.path("status").asString("").equals("False")
                && !condition.path("message").asString("").isEmpty();
        String reason = condition == null ? "" : condition.path("reason").asString("");
        String message = condition == null ? "" : condition.path("message").asString("");
        // The status counts of a budget that failed to sync are meaningless.
        if (told && reason.equals("SyncFailed")) {
            return " does not allow evicting pods currently because it failed sync: " + message;
        }
        long desired = status.path("desiredHealthy").longValue(0);
        long healthy = status.path("currentHealthy").longValue(0);
        if (healthy <= desired) {
            return " needs " + desired + " healthy pods and has " + healthy + " currently";
        }
        return " does not allow evicting pods currently" + (told ? " (" + reason + "): " + message : "");
    }

    private static StatusException budgetViolation(String budget) {
        return tooMany("The disruption budget " + budget + " is still being processed by the server.", RETRY_SECONDS);
    }

    private static StatusException tooMany(String why, int retrySeconds) {
        return new StatusException(new Status(429, StatusReason.TOO_MANY_REQUESTS,
                "Cannot evict pod as it would violate the pod's disruption budget.",
                new Status.Details("", "", "", "", List.of(new Status.Cause(CAUSE, why, "")), retrySeconds)));
    }

    private static StatusException forbidden(String name, String why, String cause) {
        return new StatusException(new Status(403, StatusReason.FORBIDDEN,
                "poddisruptionbudget.policy \"" + name + "\" is forbidden: " + why,
                new Status.Details(name, "policy", "poddisruptionbudget", "",
                        List.of(new Status.Cause(CAUSE,
                                "The disruption budget " + name + " does not allow evicting pods currently: " + cause,
                                "")),
                        0)));
    }

    /** @param version the resource version precondition, or empty to use that of the options */
    private void delete(ServedResource pods, DeleteOptions options, String version, WriteRequest request) {
        DeleteOptions effective = version.isEmpty() ? options : of(options, version);
        if (!request.dryRun()) {
            CachedObject marked = Modifier.modify(pods, request.namespace(), request.name(),
                    Modifier.Preconditions.NONE, false, pod -> {
                        require(effective, Metadata.of(pod));
                        Conditions.set(pod, "DisruptionTarget", "True", "EvictionByEvictionAPI",
                                "Eviction API: evicting", registry.writes().now());
                    });
            if (effective.resourceVersion() != null) {
                delete(pods, of(options, Long.toString(marked.resourceVersion())), request);
                return;
            }
        }
        delete(pods, effective, request);
    }

    private void delete(ServedResource pods, DeleteOptions options, WriteRequest request) {
        registry.delete(pods, new WriteRequest(request.user(), "delete", request.namespace(), request.name(), "",
                request.manager(), request.dryRun(), request.fieldValidation(), request.warnings()), options);
    }

    private static DeleteOptions of(DeleteOptions options, String version) {
        return new DeleteOptions(options.gracePeriodSeconds(), options.uid(), version, options.orphanDependents(),
                options.propagationPolicy(), false);
    }

    private static void require(DeleteOptions options, Metadata pod) {
        requireSame("UID", options.uid(), pod.uid(), "deleted and then recreated", pod.name());
        requireSame("ResourceVersion", options.resourceVersion(), pod.resourceVersion(), "modified", pod.name());
    }

    private static void requireSame(String what, @Nullable String wanted, String found, String maybe, String pod) {
        if (wanted != null && !wanted.isEmpty() && !wanted.equals(found)) {
            throw new StatusException(Status.conflict("Pod", pod, "the " + what + " in the precondition (" + wanted
                    + ") does not match the " + what + " in record (" + found + "). The object might have been "
                    + maybe));
        }
    }
}
