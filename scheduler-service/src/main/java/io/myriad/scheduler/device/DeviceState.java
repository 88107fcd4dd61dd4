package io.myriad.scheduler.device;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.DeviceUse;
import io.myriad.scheduler.model.ExtendedRequest;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;

/**
 * The cluster's ResourceClaims, ResourceSlices and DeviceClasses, and the allocated devices. A device counts as
 * allocated from the scheduling decision on, while the claim update is still in flight.
 */
public final class DeviceState {
    /** An in-flight allocation that the claim's status does not show yet. */
    private record Pending(String pod, Allocation allocation) {}

    /** The state of the binding conditions of a pod's devices. */
    public enum Readiness {
        READY, WAITING, FAILED
    }

    private final Map<String, DeviceClaim> claims = new HashMap<>();
    private final Map<String, DeviceClass> classes = new HashMap<>();
    /** The DeviceClasses by the extended resource names that they provide. */
    private final Map<String, DeviceClass> classesByResource = new HashMap<>();
    /** The claims generated for extended resources, by pod UID. */
    private final Map<String, DeviceClaim> extended = new HashMap<>();
    private final Map<String, DeviceTaintRule> taintRules = new HashMap<>();
    private final Slices slices = new Slices();
    private final Usage usage = new Usage();
    private final Map<String, Pending> pending = new HashMap<>();
    private final Selectors selectors = new Selectors();
    private final LongSupplier nanos;
    private final InstantSource clock;
    private final RandomGenerator random;

    /**
     * @param nanos a monotonic clock
     * @param clock the wall clock, for the age of allocations
     * @param random generates share IDs
     */
    public DeviceState(LongSupplier nanos, InstantSource clock, RandomGenerator random) {
        this.nanos = nanos;
        this.clock = clock;
        this.random = random;
    }

    // ---- informer updates

    /** Adds or updates a claim, or removes it if null. A version older than the cached one is ignored. */
    public void setClaim(String namespace, String name, @Nullable DeviceClaim claim) {
        String key = namespace + "/" + name;
        DeviceClaim before = claims.get(key);
        if (claim != null && claim.isOlderThan(before)) {
            return;
        }
        if (before != null && before.allocation() != null) {
            usage.remove(before.allocation());
        }
        if (before != null && (claim == null || !claim.uid().equals(before.uid()))) {
            forget(before.uid());
        }
        if (before != null && before.extended()) {
            extended.remove(before.owner());
        }
        if (claim == null) {
            claims.remove(key);
            return;
        }
        if (claim.extended()) {
            extended.put(claim.owner(), claim);
        }
        claims.put(key, claim);
        if (claim.allocation() != null) {
            usage.add(claim.allocation());
            forget(claim.extended() ? claim.owner() : claim.uid());
        }
    }

    private void forget(String claim) {
        Pending chosen = pending.remove(claim);
        if (chosen != null) {
            usage.remove(chosen.allocation);
        }
    }

    /** Adds or updates a slice, or removes it if null. */
    public void setSlice(String name, @Nullable DeviceSlice slice) {
        slices.set(name, slice);
    }

    /** Adds or updates a DeviceClass, or removes it if null. */
    public void setClass(String name, @Nullable DeviceClass deviceClass) {
        set(classes, name, deviceClass);
        classesByResource.clear();
        classes.values().stream().sorted(Comparator.comparingLong(DeviceClass::createdMillis)
                .thenComparing(DeviceClass::name, Comparator.reverseOrder())).forEach(one -> {
                    classesByResource.put(ExtendedRequest.CLASS_PREFIX + one.name(), one);
                    classesByResource.put(one.resource(), one); // the newest class wins
                });
        classesByResource.remove("");
    }

    /** Adds or updates a DeviceTaintRule, or removes it if null. */
    public void setTaintRule(String name, @Nullable DeviceTaintRule rule) {
        set(taintRules, name, rule);
    }

    private static <T> void set(Map<String, T> map, String key, @Nullable T value) {
        if (value == null) {
            map.remove(key);
        } else {
            map.put(key, value);
        }
    }

    // ---- pod requirements

    /** Whether a DeviceClass provides this extended resource. */
    public boolean hasClassOf(String resource) {
        return classesByResource.containsKey(resource);
    }

    /** Returns a message about the pod's first missing claim, or empty. The pod is gated until its claims exist. */
    public String missing(Pod pod) {
        for (DeviceUse use : pod.template().devices()) {
            String problem = missing(pod, use);
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return "";
    }

    private String missing(Pod pod, DeviceUse use) {
        if (use.claim() == null) {
            return "pod \"" + pod.key() + "\": ResourceClaim not created yet";
        }
        if (use.claim().isEmpty()) {
            return "";
        }
        String key = pod.namespace() + "/" + use.claim();
        DeviceClaim claim = claims.get(key);
        if (claim == null) {
            return "could not find ResourceClaim \"" + key + "\"";
        }
        if (claim.terminating()) {
            return "resourceclaim \"" + claim.name() + "\" is being deleted";
        }
        return use.generated() && !claim.owner().equals(pod.uid())
                ? "ResourceClaim " + key + " was not created for Pod " + pod.key() + " (Pod is not owner)"
                : "";
    }

    private List<DeviceClaim> claims(Pod pod) {
        List<DeviceClaim> found = new ArrayList<>();
        for (DeviceUse use : pod.template().devices()) {
            DeviceClaim claim = claims.get(pod.namespace() + "/" + use.claim());
            if (claim != null) {
                found.add(claim);
            }
        }
        return found;
    }

    /**
     * Returns the node requirements of a pod's claims.
     *
     * @param searchMillis the timeout for allocating on one node, or 0 for none
     * @param readyMillis the timeout for the devices' binding conditions
     */
    public DeviceRequirements needs(Pod pod, long searchMillis, long readyMillis) {
        boolean asksForClass = pod.template().extended().stream().anyMatch(one -> hasClassOf(one.resource()));
        if (pod.template().devices().isEmpty() && !asksForClass) {
            return DeviceRequirements.NONE;
        }
        String missing = missing(pod);
        if (!missing.isEmpty()) {
            return DeviceRequirements.refused(missing);
        }
        List<DeviceClaim> found = claims(pod);
        List<DeviceClaim> unallocated = new ArrayList<>();
        Set<DeviceClaim> failed = new HashSet<>();
        for (DeviceClaim claim : found) {
            if (claim.allocation() != null) {
                Readiness readiness = readiness(claim);
                boolean late = readiness == Readiness.WAITING && claim.allocation().sinceMillis() > 0
                        && claim.allocation().sinceMillis() + readyMillis < clock.millis();
                if (late || readiness == Readiness.FAILED) {
                    failed.add(claim);
                }
                continue;
            }
            String refusal = pending.containsKey(claim.uid())
                    ? "resource claim " + claim.key() + " is in the process of being allocated"
                    : withoutClass(claim);
            if (!refusal.isEmpty()) {
                return DeviceRequirements.refused(refusal);
            }
            unallocated.add(claim);
        }
        if (found.isEmpty() && !asksForClass) {
            return DeviceRequirements.NONE;
        }
        Map<Set<String>, DeviceRequirements.Plan> plans = new HashMap<>();
        return new DeviceRequirements("", found, failed, asksForClass ? extended.get(pod.uid()) : null,
                node -> plans.computeIfAbsent(fromClasses(pod, node), resources -> plan(pod, unallocated, resources)),
                searchMillis == 0 ? Long.MAX_VALUE / 2 : searchMillis * 1_000_000);
    }

    /** Returns the pod's extended resources that DeviceClasses provide because the node does not advertise them. */
    private Set<String> fromClasses(Pod pod, Node node) {
        Set<String> resources = new HashSet<>();
        for (ExtendedRequest one : pod.template().extended()) {
            if (hasClassOf(one.resource()) && node.allocatable().scalars().getOrDefault(one.resource(), 0L) == 0) {
                resources.add(one.resource());
            }
        }
        return resources;
    }

    private DeviceRequirements.Plan plan(Pod pod, List<DeviceClaim> unallocated, Set<String> resources) {
        if (unallocated.isEmpty() && resources.isEmpty()) {
            return DeviceRequirements.Plan.NOTHING;
        }
        List<DeviceClaim> all = new ArrayList<>(unallocated);
        ExtendedClaim made = null;
        if (!resources.isEmpty()) {
            Map<String, DeviceClass> types = new HashMap<>(classesByResource);
            types.keySet().retainAll(resources);
            made = ExtendedClaim.of(pod, types);
            all.add(made.claim());
        }
        return new DeviceRequirements.Plan(new Allocator(all, slices, classes, usage, List.copyOf(taintRules.values()),
                selectors, nanos, random), made);
    }

    private String withoutClass(DeviceClaim claim) {
        for (DeviceClaim.Request request : claim.requests()) {
            for (DeviceClaim.Alternative asked : request.alternatives()) {
                if (!classes.containsKey(asked.className())) {
                    return "request " + request.nameOf(asked) + ": device class " + asked.className()
                            + " does not exist";
                }
            }
        }
        return "";
    }

    // ---- reservations

    /** Reserves the devices found on the node for the pod. Returns the claim updates to write. */
    public List<DeviceGrant> reserve(Pod pod, DeviceRequirements needs, Node node) {
        List<DeviceGrant> grants = needs.grants(pod.uid(), node);
        for (DeviceGrant grant : grants) {
            if (grant.allocation() != null) {
                Allocation chosen = Allocation.read(grant.allocation());
                // A claim that does not exist yet is keyed by the pod's UID.
                pending.put(grant.extended() == null ? grant.claim().uid() : pod.uid(),
                        new Pending(pod.uid(), chosen));
                usage.add(chosen);
            }
        }
        return grants;
    }

    /**
     * Unreserves a pod: frees its in-flight allocations.
     *
     * @return the claims that are reserved for the pod or were generated for its extended resources
     */
    public List<DeviceClaim> release(Pod pod) {
        List<DeviceClaim> reserved = new ArrayList<>();
        forget(pod.uid());
        for (DeviceClaim claim : claimsWithExtended(pod)) {
            Pending chosen = pending.get(claim.uid());
            if (chosen != null && chosen.pod.equals(pod.uid())) {
                forget(claim.uid());
            }
            if (claim.extended() || claim.allocation() != null && claim.users().contains(pod.uid())) {
                reserved.add(claim);
            }
        }
        return reserved;
    }

    /** Returns the pod's claims, including the one generated for its extended resources. */
    public List<DeviceClaim> claimsWithExtended(Pod pod) {
        List<DeviceClaim> all = claims(pod);
        DeviceClaim made = extended.get(pod.uid());
        if (made != null) {
            all.add(made);
        }
        return all;
    }

    /** Returns the combined state of the binding conditions of the pod's devices. */
    public Readiness readiness(Pod pod) {
        Readiness all = Readiness.READY;
        for (DeviceClaim claim : claimsWithExtended(pod)) {
            Readiness one = readiness(claim);
            all = one.compareTo(all) > 0 ? one : all;
        }
        return all;
    }

    /** Returns the driver of each of the pod's devices that has binding conditions. */
    public List<String> preparedBy(Pod pod) {
        return claimsWithExtended(pod).stream().map(DeviceClaim::allocation).filter(Objects::nonNull)
                .flatMap(allocation -> allocation.results().stream()).filter(result -> !result.conditions().isEmpty())
                .map(result -> result.device().driver()).toList();
    }

    private static Readiness readiness(DeviceClaim claim) {
        Readiness all = Readiness.READY;
        for (Allocation.Result result : claim.allocation() == null
                ? List.<Allocation.Result>of()
                : claim.allocation().results()) {
            List<String> reported = claim.conditions().getOrDefault(result.device(), List.of());
            if (!result.conditions().isEmpty() && result.failures().stream().anyMatch(reported::contains)) {
                return Readiness.FAILED;
            }
            all = reported.containsAll(result.conditions()) ? all : Readiness.WAITING;
        }
        return all;
    }
}
