package io.myriad.apiserver.kind.resource;

import java.util.Map;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the counters of partitionable devices: the sets that a ResourceSlice shares, and what devices consume. */
final class CounterValidation {
    private static final int SETS_LIMIT = 8;
    private static final int CONSUMED_SETS_LIMIT = 2;
    /** The limit for each set; without SeparateCounterSlices also for all sets of a slice or device. */
    private static final int COUNTERS_LIMIT = 32;
    /** The limit for what all devices of a slice consume, without SeparateCounterSlices. */
    private static final int CONSUMED_COUNTERS_LIMIT = 1024;

    private CounterValidation() {}

    static void slice(Check spec) {
        Check shared = spec.at("sharedCounters");
        if (!spec.has(Feature.SEPARATE_COUNTER_SLICES)) {
            combined(shared, spec.at("devices"));
        } else if (shared.present() && spec.at("devices").present()) {
            spec.fresh().invalid("only one of `sharedCounters` or `devices` is allowed");
        }
        sets(shared, "name", SETS_LIMIT);
    }

    /** Validates the {@code consumesCounters} of a device. */
    static void consumption(Check consumed) {
        sets(consumed, "counterSet", CONSUMED_SETS_LIMIT);
    }

    private static void sets(Check sets, String name, int limit) {
        sets.items(sets.has(Feature.SEPARATE_COUNTER_SLICES) ? limit : Integer.MAX_VALUE, set -> {
            set.at(name).required().named(Names::dns1123Label);
            Check counters = set.at("counters");
            if (!counters.required().empty() && counters.tooMany(COUNTERS_LIMIT).passed()) {
                for (String counter : counters.value().propertyNames()) {
                    Names.dns1123Label(counter).forEach(message -> counters.fresh().invalidKey(counter, message));
                }
            }
        });
        sets.unique("", set -> set.path(name).stringValue(""));
    }

    /** Requires that devices consume only counters of their own slice, unless neither has changed. */
    private static void combined(Check shared, Check devices) {
        if (shared.value().equals(shared.old()) && devices.value().equals(devices.old())) {
            return;
        }
        total(shared.fresh(), count(shared.value()), COUNTERS_LIMIT);
        total(devices, devices.value().valueStream().mapToInt(device -> count(device.path("consumesCounters"))).sum(),
                CONSUMED_COUNTERS_LIMIT);
        Map<String, JsonNode> defined = shared.value().valueStream().collect(Collectors
                .toMap(set -> set.path("name").stringValue(""), set -> set.path("counters"), (first, last) -> last));
        devices.items(device -> {
            total(device, count(device.at("consumesCounters").value()), COUNTERS_LIMIT);
            device.at("consumesCounters").items(consumed -> {
                JsonNode counters = defined.get(consumed.at("counterSet").text());
                if (counters == null) {
                    consumed.at("counterSet")
                            .invalid("must reference a counterSet defined in the ResourceSlice sharedCounters");
                    return;
                }
                consumed.at("counters").value().propertyNames().stream().filter(name -> !counters.has(name))
                        .forEach(name -> consumed.at("counters").invalidKey(name,
                                "must reference a counter defined in the ResourceSlice sharedCounters"));
            });
        });
    }

    private static int count(JsonNode sets) {
        return sets.valueStream().mapToInt(set -> set.path("counters").size()).sum();
    }

    private static void total(Check place, int count, int limit) {
        if (count > limit) {
            place.add(FieldError.invalid(place.path(), count, "the total number of counters must not exceed " + limit));
        }
    }
}
