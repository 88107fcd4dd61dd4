package io.myriad.controller.devicetainteviction;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.Index;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/**
 * The cached fields of an allocated ResourceClaim. Unallocated claims are not cached.
 *
 * @param pods the pods that the claim is reserved for
 */
record AllocatedClaim(List<Device> devices, List<User> pods) {
    static final Index<AllocatedClaim> BY_POD = new Index<>("pod",
            (key, claim) -> claim.pods.stream().map(pod -> key.namespace() + "/" + pod.name).toList());
    static final Index<AllocatedClaim> BY_POOL = new Index<>("pool",
            (key, claim) -> claim.devices.stream().map(Device::pool).distinct().toList());

    /**
     * An allocated device.
     *
     * @param pool its driver and pool, separated by a slash
     */
    record Device(String pool, String name, List<Toleration> tolerations) {}

    /** A pod that uses a claim. */
    record User(String name, String uid) {}

    /**
     * A pending eviction of a claim's pods.
     *
     * @param rules the UIDs of the DeviceTaintRules that cause it
     */
    record Eviction(Instant when, Set<String> rules) {
        /** Merges the evictions of two claims of one pod: the earlier time, and the rules of both. */
        Eviction and(@Nullable Eviction other) {
            if (other == null) {
                return this;
            }
            Set<String> all = new HashSet<>(rules);
            all.addAll(other.rules);
            return new Eviction(when.isBefore(other.when) ? when : other.when, all);
        }
    }

    static @Nullable AllocatedClaim read(ApiObject object) {
        return of(object.tree());
    }

    static @Nullable AllocatedClaim of(JsonNode claim) {
        JsonNode status = claim.path("status");
        if (!status.path("allocation").isObject()) {
            return null;
        }
        List<Device> devices = new ArrayList<>();
        for (JsonNode result : status.path("allocation").path("devices").path("results")) {
            List<Toleration> tolerations = Toleration.allOf(ObjectView.of(result.path("tolerations"))).stream()
                    .filter(toleration -> toleration.effect() == Taint.Effect.NO_EXECUTE).toList();
            devices.add(new Device(result.path("driver").asString("") + "/" + result.path("pool").asString(""),
                    result.path("device").asString(""), tolerations));
        }
        List<User> pods = new ArrayList<>();
        for (JsonNode user : status.path("reservedFor")) {
            if (user.path("resource").asString("").equals("pods") && user.path("apiGroup").asString("").isEmpty()) {
                pods.add(new User(user.path("name").asString(""), user.path("uid").asString("")));
            }
        }
        return new AllocatedClaim(List.copyOf(devices), List.copyOf(pods));
    }

    /**
     * Returns the eviction of the claim's pods, or null if they may keep running.
     *
     * @param taints returns the taints that a device has in its ResourceSlice
     * @param rules the DeviceTaintRules with the effect NoExecute
     */
    @Nullable
    Eviction eviction(Function<Device, List<Taint>> taints, Collection<TaintRule> rules) {
        Eviction eviction = null;
        for (Device device : devices) {
            for (Taint taint : taints.apply(device)) {
                Instant end = end(device, taint);
                eviction = end == null ? eviction : new Eviction(end, Set.of()).and(eviction);
            }
            for (TaintRule rule : rules) {
                Instant end = rule.selects(device) ? end(device, rule.taint()) : null;
                eviction = end == null ? eviction : new Eviction(end, Set.of(rule.uid())).and(eviction);
            }
        }
        return eviction;
    }

    /** Returns the time until which a taint is tolerated, or null if it is tolerated forever. */
    private static @Nullable Instant end(Device device, Taint taint) {
        long seconds = Long.MAX_VALUE;
        for (Toleration toleration : device.tolerations) {
            if (toleration.tolerates(taint)) {
                if (toleration.seconds() == Toleration.FOREVER) {
                    return null;
                }
                seconds = Math.min(seconds, toleration.seconds());
            }
        }
        Instant added = taint.timeAdded() == null ? Instant.EPOCH : taint.timeAdded();
        return seconds == Long.MAX_VALUE ? added : added.plusSeconds(seconds);
    }
}
