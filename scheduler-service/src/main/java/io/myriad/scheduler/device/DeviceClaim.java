package io.myriad.scheduler.device;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;
import io.myriad.api.value.ResourceVersions;

/**
 * A ResourceClaim.
 *
 * @param owner the uid of the pod that it was made for, or empty
 * @param extended whether it was made for extended resources
 * @param resourceVersion the version of the claim that this is
 * @param terminating whether it is being deleted
 * @param protectedFromDeletion whether it has the finalizer of allocated claims
 * @param requests the devices that it asks for
 * @param constraints what these have to have in common
 * @param config what they are configured with
 * @param allocation the devices that it has, or null
 * @param users the uids of the pods that it is reserved for
 * @param conditions the true conditions of its devices, by device
 */
public record DeviceClaim(String namespace, String name, String uid, String owner, boolean extended,
        String resourceVersion,
        boolean terminating, boolean protectedFromDeletion, List<Request> requests, List<Constraint> constraints,
        JsonNode config, @Nullable Allocation allocation, List<String> users,
        Map<DeviceId, List<String>> conditions) {
    /** The finalizer that keeps claims that have devices. */
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    /**
     * A request.
     *
     * @param alternatives what satisfies it, the best first
     * @param ranked whether it is a list of alternatives, which have names of their own then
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

        /** How results refer to one of the alternatives. */
        String nameOf(Alternative alternative) {
            return ranked ? name + "/" + alternative.name : name;
        }
    }

    /**
     * Devices of one kind.
     *
     * @param all whether all there are, or a number of them
     * @param adminAccess whether they may be in use
     * @param selectors CEL expressions that they satisfy
     * @param given the tolerations as they are written to allocations
     * @param capacity what each has to have left, or has to have
     */
    record Alternative(String name, String className, boolean all, long count, boolean adminAccess,
            List<String> selectors, List<DeviceTaint.Toleration> tolerations, JsonNode given,
            Map<String, Quantity> capacity) {
        static Alternative of(String name, JsonNode request) {
            return new Alternative(name, request.path("deviceClassName").asString(""),
                    request.path("allocationMode").asString("").equals("All"), request.path("count").asLong(0),
                    request.path("adminAccess").asBoolean(false), DeviceClaim.selectors(request.path("selectors")),
                    DeviceTaint.Toleration.all(request.path("tolerations")), request.path("tolerations"),
                    Quantities.read(request.path("capacity").path("requests"), false));
        }
    }

    /**
     * What devices have in common, or have not.
     *
     * @param requests the requests that it is about; empty for all
     * @param attribute the attribute that is compared
     * @param distinct whether its values have to differ, or have to be the same
     */
    record Constraint(List<String> requests, String attribute, boolean distinct) {
        static Constraint of(JsonNode constraint) {
            boolean distinct = constraint.has("distinctAttribute");
            return new Constraint(Device.strings(constraint.path("requests")),
                    constraint.path(distinct ? "distinctAttribute" : "matchAttribute").asString(""), distinct);
        }

        boolean isAbout(Request request, Alternative alternative) {
            return requests.isEmpty() || requests.contains(request.name)
                    || request.ranked && requests.contains(request.nameOf(alternative));
        }
    }

    public static DeviceClaim read(JsonNode claim) {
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
                devices.path("constraints").valueStream().map(Constraint::of).toList(), devices.path("config"),
                status.has("allocation") ? Allocation.read(status.path("allocation")) : null,
                status.path("reservedFor").valueStream().map(user -> user.path("uid").asString("")).toList(),
                Allocation.conditions(status.path("devices")));
    }

    static List<String> selectors(JsonNode list) {
        return list.valueStream().map(selector -> selector.path("cel").path("expression").asString("")).toList();
    }

    /** Whether another version of it has the same devices, in the same state, for the same pods. */
    public boolean hasStatusOf(@Nullable DeviceClaim other) {
        return other != null && Objects.equals(allocation, other.allocation) && users.equals(other.users)
                && conditions.equals(other.conditions);
    }

    /** {@code namespace/name}. */
    public String key() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    /** Whether this is a version of the same claim with a lower resourceVersion. */
    public boolean isOlderThan(@Nullable DeviceClaim other) {
        return other != null && uid.equals(other.uid)
                && ResourceVersions.isOlder(resourceVersion, other.resourceVersion);
    }
}
