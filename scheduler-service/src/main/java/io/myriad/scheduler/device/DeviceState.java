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
 * The ResourceClaims, ResourceSlices and DeviceClasses of the cluster, and which devices are in use. Devices count as used from the
 * decision on, while they are still being written to the claim.
 */
public final class DeviceState {
    /** Devices that were chosen for a claim, which does not say so yet. */
    private record Pending(String pod, Allocation allocation) {}

    /** How far the devices of a pod are that have to be prepared before it is bound. */
    public enum Readiness {
        READY, WAITING, FAILED
    }

    private final Map<String, DeviceClaim> claims = new HashMap<>();
    private final Map<String, DeviceClass> classes = new HashMap<>();
    /** The classes whose devices containers can ask for as extended resources. */
    private final Map<String, DeviceClass> classesByResource = new HashMap<>();
    /** Claims that were made for extended resources, by pod. */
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
     * @param nanos a steady clock
     * @param clock the time, with which the age of allocations is compared
     * @param random for the names of shares
     */
    public DeviceState(LongSupplier nanos, InstantSource clock, RandomGenerator random) {
        this.nanos = nanos;
        this.clock = clock;
        this.random = random;
    }

    // ---- what is seen

    /** Sets a claim, or removes it. What is older than what is known is left out. */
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

    /** Sets a slice, or removes it. */
    public void setSlice(String name, @Nullable DeviceSlice slice) {
        slices.set(name, slice);
    }

    /** Sets a class, or removes it. */
    public void setClass(String name, @Nullable DeviceClass deviceClass) {
        set(classes, name, deviceClass);
        classesByResource.clear();
        classes.values().stream().sorted(Comparator.comparingLong(DeviceClass::createdMillis)
                .thenComparing(DeviceClass::name, Comparator.reverseOrder())).forEach(one -> {
                    classesByResource.put(ExtendedRequest.CLASS_PREFIX + one.name(), one);
                    classesByResource.put(one.resource(), one); // the newest has it
                });
        classesByResource.remove("");
    }

    /** Sets a rule, or removes it. */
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

    // ---- what pods ask

    /** Whether the devices of a class can be had as this extended resource. */
    public boolean hasClassOf(String resource) {
        return classesByResource.containsKey(resource);
    }

    /** Which claims the pod lacks, or empty: it need not be tried before they are there. */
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
     * What the pod's claims ask of its node.
     *
     * @param searchMillis how long the search for devices may take for a node; 0 for any time
     * @param readyMillis how long devices may take to become ready
     */
    public DeviceNeeds needs(Pod pod, long searchMillis, long readyMillis) {
        boolean asksForClass = pod.template().extended().stream().anyMatch(one -> hasClassOf(one.resource()));
        if (pod.template().devices().isEmpty() && !asksForClass) {
            return DeviceNeeds.NONE;
        }
        String missing = missing(pod);
        if (!missing.isEmpty()) {
            return DeviceNeeds.refused(missing);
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
                return DeviceNeeds.refused(refusal);
            }
            unallocated.add(claim);
        }
        if (found.isEmpty() && !asksForClass) {
            return DeviceNeeds.NONE;
        }
        Map<Set<String>, DeviceNeeds.Plan> plans = new HashMap<>();
        return new DeviceNeeds("", found, failed, asksForClass ? extended.get(pod.uid()) : null,
                node -> plans.computeIfAbsent(fromClasses(pod, node), resources -> plan(pod, unallocated, resources)),
                searchMillis == 0 ? Long.MAX_VALUE / 2 : searchMillis * 1_000_000);
    }

    /** The extended resources that the pod gets from classes, as the node itself has none. */
    private Set<String> fromClasses(Pod pod, Node node) {
        Set<String> resources = new HashSet<>();
        for (ExtendedRequest one : pod.template().extended()) {
            if (hasClassOf(one.resource()) && node.allocatable().scalars().getOrDefault(one.resource(), 0L) == 0) {
                resources.add(one.resource());
            }
        }
        return resources;
    }

    private DeviceNeeds.Plan plan(Pod pod, List<DeviceClaim> unallocated, Set<String> resources) {
        if (unallocated.isEmpty() && resources.isEmpty()) {
            return DeviceNeeds.Plan.NOTHING;
        }
        List<DeviceClaim> all = new ArrayList<>(unallocated);
        ExtendedClaim made = null;
        if (!resources.isEmpty()) {
            Map<String, DeviceClass> types = new HashMap<>(classesByResource);
            types.keySet().retainAll(resources);
            made = ExtendedClaim.of(pod, types);
            all.add(made.claim());
        }
        return new DeviceNeeds.Plan(new Allocator(all, slices, classes, usage, List.copyOf(taintRules.values()),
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

    // ---- what is decided

    /** The pod goes to the node, and its claims get devices there. Tells what to write to them. */
    public List<DeviceGrant> reserve(Pod pod, DeviceNeeds needs, Node node) {
        List<DeviceGrant> grants = needs.grants(pod.uid(), node);
        for (DeviceGrant grant : grants) {
            if (grant.allocation() != null) {
                Allocation chosen = Allocation.read(grant.allocation());
                // A claim that is not made yet is known by its pod.
                pending.put(grant.extended() == null ? grant.claim().uid() : pod.uid(),
                        new Pending(pod.uid(), chosen));
                usage.add(chosen);
            }
        }
        return grants;
    }

    /**
     * The pod does not go to the node after all. Devices that are not written yet are free again.
     *
     * @return the claims that say that they are reserved for it, or were made for it now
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

    /** The pod's claims with the one that was made for its extended resources. */
    public List<DeviceClaim> claimsWithExtended(Pod pod) {
        List<DeviceClaim> all = claims(pod);
        DeviceClaim made = extended.get(pod.uid());
        if (made != null) {
            all.add(made);
        }
        return all;
    }

    /** Whether the drivers have prepared the pod's devices. */
    public Readiness readiness(Pod pod) {
        Readiness all = Readiness.READY;
        for (DeviceClaim claim : claimsWithExtended(pod)) {
            Readiness one = readiness(claim);
            all = one.compareTo(all) > 0 ? one : all;
        }
        return all;
    }

    /** The drivers that prepare the pod's devices, one for each device. */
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
