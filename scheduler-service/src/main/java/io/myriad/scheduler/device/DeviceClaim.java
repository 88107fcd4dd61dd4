package io.myriad.scheduler.device;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.ResourceVersions;
import io.myriad.model.taint.Toleration;

/**
 * The cached fields of a ResourceClaim.
 *
 * @param owner the UID of the owning pod, or empty
 * @param extended whether it was generated for extended resources
 * @param terminating whether it is being deleted
 * @param protectedFromDeletion whether it has the delete-protection finalizer
 * @param requests its device requests
 * @param constraints the constraints across those requests
 * @param config its device configuration
 * @param allocation its allocation, or null
 * @param users the UIDs of the pods that it is reserved for
 * @param conditions the types of each device's true conditions
 */
public record DeviceClaim(String namespace, String name, String uid, String owner, boolean extended,
        String resourceVersion,
        boolean terminating, boolean protectedFromDeletion, List<Request> requests, List<Constraint> constraints,
        JsonNode config, @Nullable Allocation allocation, List<String> users,
        Map<DeviceId, List<String>> conditions) {
    /** The finalizer that protects allocated claims from deletion. */
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    /**
     * A device request.
     *
     * @param alternatives the exact request, or the subrequests in order of preference
     * @param ranked whether it uses {@code firstAvailable}, whose subrequests have their own names
     */
    record Request(String name, List<Alternative> alternatives, boolean ranked) {
        static Request of(JsonNode request) {
            String name = request.path("name").asString("");
            JsonNode exactly = request.get("exactly");
            return new Request(name, exactly != null
                    ? List.of(Alternative.of(name, exactly))
                    : request.path("firstAvailable").valueStream()
                            .map(one -> Alternative.of(one.path("name").asString(""), one)).toList(),
                    exactly == null);
        }

        /** Returns the name by which allocation results refer to a request or subrequest. */
        String nameOf(Alternative alternative) {
            return ranked ? name + "/" + alternative.name : name;
        }
    }

    /**
     * An exact request or a subrequest.
     *
     * @param all whether the allocation mode is All rather than ExactCount
     * @param adminAccess whether it requests admin access, which allows devices that are in use
     * @param selectors the CEL expressions that the devices must satisfy
     * @param given the tolerations in API format, to be copied to the allocation
     * @param capacity the capacity requested from each device
     */
    record Alternative(String name, String className, boolean all, long count, boolean adminAccess,
            List<String> selectors, List<Toleration> tolerations, JsonNode given,
            Map<String, Quantity> capacity) {
        static Alternative of(String name, JsonNode request) {
            return new Alternative(name, request.path("deviceClassName").asString(""),
                    request.path("allocationMode").asString("").equals("All"), request.path("count").asLong(0),
                    request.path("adminAccess").asBoolean(false), DeviceClaim.selectors(request.path("selectors")),
                    Toleration.allOf(ObjectView.of(request.path("tolerations"))), request.path("tolerations"),
                    Quantities.read(request.path("capacity").path("requests"), false));
        }
    }

    /**
     * A {@code matchAttribute} or {@code distinctAttribute} constraint.
     *
     * @param requests the requests that it applies to; empty for all
     * @param attribute the attribute to compare; empty if the type of the constraint is not supported
     * @param distinct whether the values must differ rather than match
     */
    record Constraint(List<String> requests, String attribute, boolean distinct) {
        static Constraint of(JsonNode constraint, boolean supportsDistinct) {
            boolean distinct = supportsDistinct && constraint.has("distinctAttribute");
            return new Constraint(Device.strings(constraint.path("requests")),
                    constraint.path(distinct ? "distinctAttribute" : "matchAttribute").asString(""), distinct);
        }

        boolean isAbout(Request request, Alternative alternative) {
            return requests.isEmpty() || requests.contains(request.name)
                    || request.ranked && requests.contains(request.nameOf(alternative));
        }
    }

    public static DeviceClaim read(JsonNode claim) {
        return read(claim, true);
    }

    /** @param supportsDistinct whether a claim with a {@code distinctAttribute} constraint can be allocated */
    public static DeviceClaim read(JsonNode claim, boolean supportsDistinct) {
        JsonNode metadata = claim.path("metadata");
        JsonNode devices = claim.path("spec").path("devices");
        JsonNode status = claim.path("status");
        String owner = "";
        for (JsonNode one : metadata.path("ownerReferences")) {
            owner = one.path("controller").asBoolean(false) ? one.path("uid").asString("") : owner;
        }
        return new DeviceClaim(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                metadata.path("uid").asString(""), owner,
                metadata.path("annotations").has(ExtendedClaim.ANNOTATION),
                metadata.path("resourceVersion").asString(""),
                metadata.has("deletionTimestamp"),
                Device.strings(metadata.path("finalizers")).contains(FINALIZER),
                devices.path("requests").valueStream().map(Request::of).toList(),
                devices.path("constraints").valueStream().map(constraint -> Constraint.of(constraint, supportsDistinct))
                        .toList(),
                devices.path("config"),
                status.has("allocation") ? Allocation.read(status.path("allocation")) : null,
                status.path("reservedFor").valueStream().map(user -> user.path("uid").asString("")).toList(),
                Allocation.conditions(status.path("devices")));
    }

    static List<String> selectors(JsonNode list) {
        return list.valueStream().map(selector -> selector.path("cel").path("expression").asString("")).toList();
    }

    /** Whether another version of the claim has the same allocation, consumers and device conditions. */
    public boolean hasStatusOf(@Nullable DeviceClaim other) {
        return other != null && Objects.equals(allocation, other.allocation) && users.equals(other.users)
                && conditions.equals(other.conditions);
    }

    /** Returns {@code namespace/name}. */
    public String key() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    /** Whether this is a version of the same claim with a lower resourceVersion. */
    public boolean isOlderThan(@Nullable DeviceClaim other) {
        return other != null && uid.equals(other.uid)
                && ResourceVersions.isOlder(resourceVersion, other.resourceVersion);
    }
}
