package io.myriad.apiserver.registry.hooks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.registry.Metadata;
import io.myriad.apiserver.registry.WriteHooks;
import io.myriad.apiserver.registry.WriteRequest;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Authorizes writes of ResourceClaims and their templates. Admin access to devices requires a label on the namespace.
 * Updating the allocation or the device status of a claim additionally requires permissions on the synthetic
 * subresources {@code resourceclaims/binding} and {@code resourceclaims/driver}.
 */
public final class DeviceAccessHooks implements WriteHooks {
    private static final String LABEL = "resource.kubernetes.io/admin-access";
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");

    private static final List<String> IDENTITY = List.of("driver", "pool", "device", "shareID");

    private final ObjectLookup lookup;
    private final Authorizer authorizer;
    private final Features features;

    public DeviceAccessHooks(ObjectLookup lookup, Authorizer authorizer, Features features) {
        this.lookup = lookup;
        this.authorizer = authorizer;
        this.features = features;
    }

    @Override
    public List<FieldError> check(ObjectNode claim, @Nullable ObjectNode old, WriteRequest request) {
        List<FieldError> errors = new ArrayList<>(administrative(claim, old));
        if (old != null && features.isEnabled(Feature.DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION)) {
            JsonNode status = claim.path("status");
            errors.addAll(binding(status, old.path("status"), request));
            // Device status only exists for an allocated claim.
            if (status.has("allocation")) {
                errors.addAll(drivers(status, old.path("status"), request));
            }
        }
        return errors;
    }

    private List<FieldError> binding(JsonNode status, JsonNode old, WriteRequest request) {
        if (same(status, old, "allocation") && same(status, old, "reservedFor")) {
            return List.of();
        }
        Status refusal = refusal(request, request.verb(), "", "binding", "");
        return refusal == null
                ? List.of()
                : List.of(FieldError.forbidden("status.allocation",
                        "changing status.allocation or status.reservedFor requires "
                                + "resource=\"resourceclaims/binding\", verb=\"" + request.verb() + "\" permission: "
                                + refusal.message()));
    }

    private static boolean same(JsonNode one, JsonNode other, String field) {
        return one.path(field).equals(other.path(field));
    }

    private List<FieldError> drivers(JsonNode status, JsonNode old, WriteRequest request) {
        List<String> verbs = new ArrayList<>();
        String node = node(status.path("allocation"));
        if (!node.isEmpty() && node.equals(request.user().podNode())) {
            verbs.add("associated-node:" + request.verb());
        }
        verbs.add("arbitrary-node:" + request.verb());
        List<FieldError> errors = new ArrayList<>();
        for (String driver : changed(status.path("devices"), old.path("devices"))) {
            Status first = null;
            boolean allowed = false;
            for (String verb : verbs) {
                Status refusal = refusal(request, verb, request.namespace(), "driver", driver);
                allowed |= refusal == null;
                first = first == null ? refusal : first;
            }
            if (!allowed && first != null) {
                errors.add(FieldError.forbidden("status.devices",
                        "changing status.devices requires resource=\"resourceclaims/driver\", verb=\"["
                                + String.join(" ", verbs) + "]\" permission: " + first.message()));
            }
        }
        return errors;
    }

    /** Returns the drivers whose device status entries were added, removed or changed. */
    private static Set<String> changed(JsonNode devices, JsonNode old) {
        Map<List<JsonNode>, JsonNode> before = new HashMap<>();
        old.forEach(device -> before.put(identity(device), device));
        Set<String> drivers = new TreeSet<>();
        for (JsonNode device : devices) {
            if (!device.equals(before.remove(identity(device)))) {
                drivers.add(device.path("driver").asString(""));
            }
        }
        before.values().forEach(device -> drivers.add(device.path("driver").asString("")));
        return drivers;
    }

    private static List<JsonNode> identity(JsonNode device) {
        return IDENTITY.stream().map(device::path).toList();
    }

    /** Returns the only node on which the allocated devices can be used, or empty. */
    private static String node(JsonNode allocation) {
        JsonNode terms = allocation.path("nodeSelector").path("nodeSelectorTerms");
        JsonNode fields = terms.path(0).path("matchFields");
        JsonNode field = fields.path(0);
        boolean one = terms.size() == 1 && terms.path(0).path("matchExpressions").isEmpty() && fields.size() == 1
                && field.path("key").asString("").equals("metadata.name")
                && field.path("operator").asString("").equals("In") && field.path("values").size() == 1;
        return one ? field.path("values").path(0).asString("") : "";
    }

    private @Nullable Status refusal(WriteRequest request, String verb, String namespace, String subresource,
            String name) {
        Authorizer.Attributes right = new Authorizer.Attributes(request.user(), verb, namespace, "resource.k8s.io",
                "v1",
                "resourceclaims", subresource, name, "", "");
        Authorizer.Decision decision = authorizer.authorize(right);
        return decision.allowed() ? null : right.forbidden(decision.reason());
    }

    /** Checks admin access: in the immutable spec on a create, and in the allocation result on a status update. */
    private List<FieldError> administrative(ObjectNode claim, @Nullable ObjectNode old) {
        String list = old == null ? "spec.devices.requests" : "status.allocation.devices.results";
        int administrative = old == null ? requested(claim) : allocated(claim);
        return administrative < 0 || old != null && allocated(old) >= 0 || isLabelled(Metadata.of(claim).namespace())
                ? List.of()
                : List.of(FieldError.forbidden(list + "[" + administrative + "].adminAccess",
                        "admin access to devices requires the `" + LABEL
                                + ": true` label on the containing namespace"));
    }

    /** Returns the index of the first request with {@code adminAccess} in a claim or template, or -1. */
    private static int requested(ObjectNode claim) {
        JsonNode spec = claim.path("spec").has("spec") ? claim.path("spec").path("spec") : claim.path("spec");
        return first(spec.path("devices").path("requests"),
                // In v1beta1 these fields are in the request itself, not in "exactly".
                request -> request.has("exactly") ? request.path("exactly") : request);
    }

    /** Returns the index of the first allocation result with {@code adminAccess}, or -1. */
    private static int allocated(ObjectNode claim) {
        return first(claim.path("status").path("allocation").path("devices").path("results"), result -> result);
    }

    private static int first(JsonNode list, UnaryOperator<JsonNode> devices) {
        for (int i = 0; i < list.size(); i++) {
            if (devices.apply(list.path(i)).path("adminAccess").booleanValue(false)) {
                return i;
            }
        }
        return -1;
    }

    private boolean isLabelled(String namespace) {
        ObjectNode found = lookup.current(NAMESPACES, "", namespace);
        return found != null && found.path("metadata").path("labels").path(LABEL).asString("").equals("true");
    }
}
