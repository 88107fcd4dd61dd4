package io.myriad.controller.servicecidr;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;

/**
 * The cached fields of a ServiceCIDR.
 *
 * @param deleted its deletion timestamp, or null
 * @param protectedByFinalizer whether it has the controller's finalizer
 * @param ready the status of its Ready condition, followed by the message
 */
record ServiceRange(String name, List<Cidr> ranges, @Nullable Instant deleted, boolean protectedByFinalizer,
        String ready) {
    static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

    static ServiceRange of(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        List<Cidr> ranges = new ArrayList<>(2);
        object.path("spec").path("cidrs").forEach(range -> ranges.add(Cidr.parse(range.asString(""))));
        JsonNode ready = Conditions.find(object.path("status"), "Ready");
        JsonNode deleted = metadata.path("deletionTimestamp");
        return new ServiceRange(metadata.path("name").asString(""), List.copyOf(ranges),
                deleted.isString() ? Timestamps.parse(deleted.asString()) : null,
                metadata.path("finalizers").valueStream().anyMatch(one -> one.asString("").equals(FINALIZER)),
                ready == null ? "" : ready.path("status").asString("") + " " + ready.path("message").asString(""));
    }

    boolean contains(Cidr range) {
        return ranges.stream().anyMatch(own -> own.contains(range));
    }

    /**
     * Whether this ServiceCIDR can be deleted: other ones cover either its CIDRs or all its allocated IPs.
     *
     * @param all all ServiceCIDRs
     * @param used the allocated Service IPs
     */
    boolean canBeDeleted(Collection<ServiceRange> all, Collection<Cidr> used) {
        List<ServiceRange> others = all.stream().filter(one -> !one.name.equals(name)).toList();
        return ranges.stream().allMatch(range -> others.stream().anyMatch(other -> other.contains(range)))
                || used.stream().filter(this::contains)
                        .allMatch(address -> others.stream().anyMatch(other -> other.contains(address)));
    }
}
