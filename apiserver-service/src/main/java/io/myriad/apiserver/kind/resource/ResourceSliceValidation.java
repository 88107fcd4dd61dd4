package io.myriad.apiserver.kind.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.pod.SchedulingValidation;
import io.myriad.apiserver.kind.validation.Check;

/** Validates ResourceSlices. */
final class ResourceSliceValidation {
    private static final int DEVICES_LIMIT = 128;
    private static final int ADVANCED_DEVICES_LIMIT = 64;
    private static final int ATTRIBUTES_LIMIT = 32;
    /** The length to which errors truncate attribute and capacity names: the maximum valid length. */
    private static final int NAME_SHOWN = 63 + 1 + 32;
    private static final int VALUE_LIMIT = 64;
    private static final int TAINTS_LIMIT = 16;
    private static final int FIRST_TAINTS_LIMIT = 4;
    private static final String NUMBER = "(0|[1-9]\\d*)";
    private static final String BEFORE_RELEASE = "(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)";
    private static final String BUILD = "[0-9a-zA-Z-]+";
    /** A semantic version as defined by semver.org. */
    private static final Pattern VERSION = Pattern.compile(NUMBER + "\\." + NUMBER + "\\." + NUMBER + "(-"
            + BEFORE_RELEASE + "(\\." + BEFORE_RELEASE + ")*)?(\\+" + BUILD + "(\\." + BUILD + ")*)?");

    private ResourceSliceValidation() {}

    /** @param old the old spec, or a missing node on a create */
    static void validate(Check spec, JsonNode old) {
        DeviceValidation.driver(spec.at("driver"));
        Check pool = spec.at("pool");
        DeviceValidation.pool(pool.at("name"));
        if (pool.at("resourceSliceCount").number() <= 0) {
            pool.at("resourceSliceCount").invalid("must be greater than zero");
        }
        pool.at("generation").min(0);
        List<String> places = places(spec, "must be either unset or set to a non-empty string");
        if (spec.at("nodeSelector").present() && spec.at("nodeSelector").at("nodeSelectorTerms").size() != 1) {
            spec.at("nodeSelector").at("nodeSelectorTerms").invalid("must have exactly one node selector term");
        }
        Check perDevice = spec.at("perDeviceNodeSelection");
        if (perDevice.isTrue()) {
            places.add("`perDeviceNodeSelection`");
        } else if (perDevice.present()) {
            perDevice.invalid("must be either unset or set to true");
        }
        onePlace(spec, places, "`nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection`");
        Check devices = spec.at("devices");
        boolean advanced = spec.has(Feature.SEPARATE_COUNTER_SLICES) && devices.value().valueStream()
                .anyMatch(device -> !device.path("taints").isEmpty() || !device.path("consumesCounters").isEmpty());
        devices.items(advanced ? ADVANCED_DEVICES_LIMIT : DEVICES_LIMIT,
                device -> device(device, before(old, device), perDevice.isTrue()));
        devices.unique("", device -> device.path("name").stringValue(""));
        CounterValidation.slice(spec);
    }

    /** Validates the node selection fields of a slice or device, and returns the names of those that are set. */
    private static List<String> places(Check spec, String noName) {
        List<String> places = new ArrayList<>();
        Check node = spec.at("nodeName");
        if (!node.empty()) {
            places.add("`nodeName`");
            node.matches(Names::dns1123Subdomain);
        } else if (node.present()) {
            node.invalid(noName);
        }
        if (spec.at("nodeSelector").present()) {
            places.add("`nodeSelector`");
            SchedulingValidation.nodeSelector(spec.at("nodeSelector"));
        }
        if (spec.at("allNodes").isTrue()) {
            places.add("`allNodes`");
        } else if (spec.at("allNodes").present()) {
            spec.at("allNodes").invalid("must be either unset or set to true");
        }
        return places;
    }

    private static void onePlace(Check spec, List<String> places, String fields) {
        if (places.isEmpty()) {
            spec.fresh().add(FieldError.required(spec.path(), "exactly one of " + fields + " is required"));
        } else if (places.size() > 1) {
            spec.fresh().add(FieldError.invalid(spec.path(), "{" + String.join(", ", places) + "}",
                    "exactly one of " + fields + " is required, but multiple fields are set"));
        }
    }

    private static JsonNode before(JsonNode old, Check device) {
        for (JsonNode other : old.path("devices")) {
            if (device.at("name").is(other.path("name").stringValue(""))) {
                return other;
            }
        }
        return MissingNode.getInstance();
    }

    private static void device(Check device, JsonNode old, boolean hasPlace) {
        DeviceValidation.label(device.at("name"));
        Check attributes = device.at("attributes");
        Check capacity = device.at("capacity");
        if (attributes.size() + capacity.size() > ATTRIBUTES_LIMIT) {
            device.fresh().invalid("the total number of attributes and capacities must not exceed " + ATTRIBUTES_LIMIT);
        }
        attributes.entries(NAME_SHOWN, (name, attribute) -> {
            DeviceValidation.qualifiedName(attributes, name);
            attribute(attribute);
        });
        boolean sharingChanged = device.at("allowMultipleAllocations").isTrue() != old.path("allowMultipleAllocations")
                .booleanValue(false);
        if (!capacity.value().equals(old.path("capacity"))
                || (sharingChanged && !device.has(Feature.VALIDATED_CAPACITY_RANGES))) {
            capacity.entries(NAME_SHOWN, (name, amount) -> {
                DeviceValidation.qualifiedName(capacity, name);
                Check policy = amount.at("requestPolicy");
                if (policy.present() && device.at("allowMultipleAllocations").isTrue()) {
                    CapacityPolicyValidation.validate(policy, amount.at("value"));
                } else if (policy.present()) {
                    policy.forbidden("allowMultipleAllocations must be true");
                }
            });
        }
        if (!device.at("taints").value().equals(old.path("taints"))) {
            device.at("taints").items(device.has(Feature.EXTENDED_DEVICE_TAINTS) ? TAINTS_LIMIT : FIRST_TAINTS_LIMIT,
                    taint -> DeviceValidation.taint(taint, true));
        }
        CounterValidation.consumption(device.at("consumesCounters"));
        if (hasPlace) {
            onePlace(device, places(device, "must not be empty"), "`nodeName`, `nodeSelector`, or `allNodes`");
        } else if (device.at("nodeName").present() || device.at("nodeSelector").present()
                || device.at("allNodes").present()) {
            device.fresh().invalid("`nodeName`, `nodeSelector` and `allNodes` can only be set if "
                    + "`perDeviceNodeSelection` is set to true in the ResourceSlice spec");
        }
        DeviceValidation.bindingConditions(device);
    }

    private static void attribute(Check attribute) {
        long values = List.of("int", "bool", "string", "version").stream().filter(one -> attribute.at(one).present())
                .count();
        attribute.at("string").maxLength(VALUE_LIMIT);
        Check version = attribute.at("version");
        version.matches(text -> VERSION.matcher(text).matches()
                ? List.of()
                : List.of("must be a string compatible with semver.org spec 2.0.0"));
        version.fresh().maxLength(VALUE_LIMIT);
        if (values != 1) {
            attribute.invalid("exactly one value must be specified");
        }
    }
}
