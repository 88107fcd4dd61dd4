package io.myriad.apiserver.kind.resource;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.pod.SchedulingValidation;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ConditionValidation;

/** Validates the status of a ResourceClaim: allocated devices, reservations, and device status. */
final class DeviceAllocationValidation {
    private static final int USERS_LIMIT = 256;
    private static final int RESULTS_LIMIT = 32;
    private static final int CONFIGURATIONS_LIMIT = 64;
    private static final int CONDITIONS_LIMIT = 8;
    private static final int DATA_LIMIT = 10 * 1024;
    private static final int INTERFACE_LIMIT = 256;
    private static final int HARDWARE_ADDRESS_LIMIT = 128;
    private static final int ADDRESSES_LIMIT = 16;
    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private DeviceAllocationValidation() {}

    /** Removes the {@code status.devices} entries of devices that are no longer allocated. */
    static void dropReleased(ObjectNode claim, JsonNode old) {
        if (!(claim.path("status") instanceof ObjectNode status)
                || !(status.path("devices") instanceof ArrayNode all)) {
            return;
        }
        Set<List<String>> released = allocated(old.path("status"));
        released.removeAll(allocated(status));
        for (int i = all.size() - 1; i >= 0; i--) {
            if (released.contains(identity(all.path(i)))) {
                all.remove(i);
            }
        }
        if (all.isEmpty()) {
            status.remove("devices");
        }
    }

    static void validate(Check claim, JsonNode old) {
        Check status = claim.at("status");
        Check users = status.at("reservedFor");
        Check allocation = status.at("allocation");
        users.items(USERS_LIMIT,
                user -> List.of("resource", "name", "uid").forEach(field -> user.at(field).required()));
        users.unique("", user -> user.path("uid").stringValue(""));
        Set<List<String>> allocated = allocated(status.value());
        status.at("devices").items(device -> device(device, allocated));
        status.at("devices").unique("", device -> String.join("/", identity(device)));
        if (!users.empty() && !allocation.present()) {
            users.fresh().forbidden("may not be specified when `allocated` is not set");
        } else if (claim.at("metadata").at("deletionTimestamp").present()) {
            Set<JsonNode> before = new HashSet<>(old.path("status").path("reservedFor").valueStream().toList());
            if (!before.containsAll(users.value().valueStream().toList())) {
                users.fresh().forbidden("new entries may not be added while `deallocationRequested` or "
                        + "`deletionTimestamp` are set");
            }
        }
        JsonNode allocatedBefore = old.path("status").path("allocation");
        if (allocation.present() && allocatedBefore.isObject()) {
            allocation.unchanged(allocatedBefore);
        } else if (allocation.present()) {
            allocation(allocation, DeviceClaimValidation.Requests.of(claim.at("spec").value()));
        }
    }

    private static Set<List<String>> allocated(JsonNode status) {
        Set<List<String>> devices = new HashSet<>();
        status.path("allocation").path("devices").path("results").forEach(result -> devices.add(identity(result)));
        return devices;
    }

    private static List<String> identity(JsonNode device) {
        return List.of(device.path("driver").stringValue(""), device.path("pool").stringValue(""),
                device.path("device").stringValue(""), device.path("shareID").stringValue(""));
    }

    private static void device(Check device, Set<List<String>> allocated) {
        place(device);
        if (!allocated.contains(identity(device.value()))) {
            device.add(FieldError.invalid(device.path(), String.join("/", identity(device.value())),
                    "must be an allocated device in the claim"));
        }
        device.at("conditions").fresh().tooMany(CONDITIONS_LIMIT);
        ConditionValidation.validate(device.at("conditions"));
        if (device.at("data").present()) {
            DeviceValidation.object(device.at("data"), DATA_LIMIT);
        }
        Check network = device.at("networkData");
        network.at("interfaceName").maxLength(INTERFACE_LIMIT);
        network.at("hardwareAddress").maxLength(HARDWARE_ADDRESS_LIMIT);
        network.at("ips").items(ADDRESSES_LIMIT, address -> address.matches(Addresses::interfaceProblems));
        network.at("ips").unique("", address -> address.stringValue(""));
    }

    /** Validates a device's identity: driver, pool and device name. */
    private static void place(Check device) {
        DeviceValidation.driver(device.at("driver"));
        DeviceValidation.pool(device.at("pool"));
        DeviceValidation.label(device.at("device"));
        device.at("shareID").matches(text -> UUID.matcher(text).matches()
                ? List.of()
                : List.of("must be a UUID in the form of RFC 4122, in lowercase"));
    }

    private static void allocation(Check allocation, DeviceClaimValidation.Requests names) {
        Check devices = allocation.at("devices");
        devices.at("results").items(RESULTS_LIMIT, result -> {
            names.reference(result.at("request").plain());
            place(result);
            DeviceValidation.bindingConditions(result);
            if (result.has(Feature.VALIDATED_ALLOCATION_TOLERATIONS)) {
                DeviceValidation.tolerations(result.at("tolerations"));
            }
        });
        devices.at("config").items(CONFIGURATIONS_LIMIT, config -> {
            config.at("source").required().oneOf("FromClaim", "FromClass");
            names.references(config.at("requests"));
            DeviceValidation.configuration(config);
        });
        if (allocation.at("nodeSelector").present()) {
            SchedulingValidation.nodeSelector(allocation.at("nodeSelector"));
        }
    }
}
