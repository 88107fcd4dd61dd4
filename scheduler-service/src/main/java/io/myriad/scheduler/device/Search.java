package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Quantity;
import io.myriad.api.value.Uuids;
import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.model.Node;

/**
 * The backtracking search for devices on one node. Devices are tried in a fixed order, and the first combination that
 * satisfies all requests and constraints is taken, as upstream does. Within a request, only combinations are tried, not
 * permutations. The search is exhaustive, so it has a deadline.
 */
final class Search {
    /** Maximum number of devices allocated to one claim. */
    private static final int RESULTS_MAX = 32;

    private enum Outcome {
        FOUND,
        NONE,
        /** The claim would exceed the maximum number of devices, whichever are chosen. */
        TOO_MANY
    }

    /**
     * A device allocated to a claim.
     *
     * @param consumed the capacity consumed from a shared device, or null for an exclusive allocation
     * @param shareId the ID of the share, or empty
     */
    record Grant(Task task, Device device, DeviceSlice slice, @Nullable Map<String, Quantity> consumed,
            String shareId) {}

    /** One exact request or subrequest to allocate. */
    record Task(int claim, int request, DeviceClaim.Alternative asked, long count, List<Candidate> all) {}

    /** A device with its slice and pool. */
    record Candidate(Pool pool, DeviceSlice slice, Device device) {}

    /** The position in the device order at which the search continues. */
    private record Position(int pool, int slice, int device) {
        static final Position START = new Position(0, 0, 0);
    }

    private final Allocator allocator;
    private final Node node;
    private final List<Pool> pools;
    private final long deadlineNanos;
    private final List<List<List<Task>>> tasks = new ArrayList<>();
    private final List<List<ConstraintState>> constraints = new ArrayList<>();
    private final List<List<Grant>> granted = new ArrayList<>();
    /** The indexes of the claims to which this search has allocated each whole device. */
    private final Map<DeviceId, Set<Integer>> taken = new HashMap<>();
    /** The capacity shares that this search has allocated from each shared device. */
    private final Map<DeviceId, List<Map<String, Quantity>>> shared = new HashMap<>();
    private final Map<DeviceSlice.PoolId, Map<String, Map<String, Quantity>>> consumed = new HashMap<>();

    Search(Allocator allocator, Node node, List<Pool> pools, long deadlineNanos) {
        this.allocator = allocator;
        this.node = node;
        this.pools = pools;
        this.deadlineNanos = deadlineNanos;
    }

    @Nullable
    List<ObjectNode> run() {
        for (int claim = 0; claim < allocator.claims.size(); claim++) {
            prepare(claim);
        }
        if (nextClaim(0) != Outcome.FOUND) {
            if (pools.stream().anyMatch(pool -> pool.state() == Pool.State.INVALID)) {
                throw new AllocationException("invalid resource pools were encountered", true);
            }
            return null;
        }
        List<ObjectNode> results = new ArrayList<>();
        for (int claim = 0; claim < granted.size(); claim++) {
            results.add(new AllocationWriter(allocator.claims.get(claim), allocator.classes, node)
                    .write(granted.get(claim)));
        }
        return results;
    }

    // ---- requests

    private void prepare(int index) {
        DeviceClaim claim = allocator.claims.get(index);
        List<List<Task>> ofClaim = new ArrayList<>();
        long least = 0;
        for (int request = 0; request < claim.requests().size(); request++) {
            DeviceClaim.Request asked = claim.requests().get(request);
            List<Task> alternatives = new ArrayList<>();
            for (DeviceClaim.Alternative alternative : asked.alternatives()) {
                alternatives.add(task(claim, index, request, alternative));
            }
            long fewest = alternatives.stream().mapToLong(Task::count).min().orElse(0);
            if (fewest > RESULTS_MAX - least) {
                throw new AllocationException(where(claim, asked.name()) + ": adding " + fewest
                        + " devices exceeds the claim limit of " + RESULTS_MAX + ", with " + least
                        + " already accounted for");
            }
            least += fewest;
            ofClaim.add(alternatives);
        }
        for (int i = 0; i < claim.constraints().size(); i++) {
            if (claim.constraints().get(i).attribute().isEmpty()) {
                throw new AllocationException("claim " + claim.key() + ", constraint #" + i
                        + ": empty constraint (unsupported constraint type?)");
            }
        }
        tasks.add(ofClaim);
        constraints.add(claim.constraints().stream().map(ConstraintState::new).toList());
        granted.add(new ArrayList<>());
    }

    private Task task(DeviceClaim claim, int index, int request, DeviceClaim.Alternative asked) {
        String where = where(claim, asked.name());
        if (!allocator.classes.containsKey(asked.className())) {
            throw new AllocationException(where + ": could not retrieve device class " + asked.className()
                    + ": deviceclass.resource.k8s.io \"" + asked.className() + "\" not found");
        }
        if (!asked.all()) {
            return new Task(index, request, asked, asked.count(), List.of());
        }
        List<Candidate> all = new ArrayList<>();
        for (Pool pool : pools) {
            if (pool.state() != Pool.State.USABLE) {
                throw new AllocationException(where + ": asks for all devices, but resource pool " + pool.id()
                        + " is currently "
                        + (pool.state() == Pool.State.INVALID ? "invalid" : "being updated"));
            }
            for (DeviceSlice slice : pool.slices()) {
                for (Device device : slice.devices) {
                    if (suits(claim, asked, slice, device) && fits(claim, asked, device, false)) {
                        all.add(new Candidate(pool, slice, device));
                    }
                }
            }
        }
        return new Task(index, request, asked, all.size(), all);
    }

    private static String where(DeviceClaim claim, String request) {
        return "claim " + claim.key() + ", request " + request;
    }

    private boolean suits(DeviceClaim claim, DeviceClaim.Alternative asked, DeviceSlice slice, Device device) {
        return allocator.selects(claim, asked, device) && (!slice.nodesPerDevice || device.nodes.matches(node));
    }

    // ---- search

    private Outcome nextClaim(int claim) {
        return claim == tasks.size() ? Outcome.FOUND : nextRequest(claim, 0);
    }

    private Outcome nextRequest(int claim, int request) {
        if (request == tasks.get(claim).size()) {
            Outcome outcome = nextClaim(claim + 1);
            // A later claim's size limit is an ordinary failure here: other choices for this claim may change its
            // subrequests.
            return outcome == Outcome.TOO_MANY ? Outcome.NONE : outcome;
        }
        Outcome outcome = Outcome.TOO_MANY;
        for (Task alternative : tasks.get(claim).get(request)) {
            Outcome one = nextDevice(alternative, 0, Position.START);
            if (one == Outcome.FOUND) {
                return one;
            }
            outcome = one == Outcome.NONE ? one : outcome;
        }
        return outcome;
    }

    private Outcome nextDevice(Task task, int index, Position start) {
        if (allocator.nanos.getAsLong() - deadlineNanos >= 0) {
            throw new AllocationException("node " + node.name() + ": timed out trying to allocate devices");
        }
        if (task.asked.all() && task.all.isEmpty()) {
            return Outcome.NONE;
        }
        if (index >= task.count) {
            return nextRequest(task.claim, task.request + 1);
        }
        if (task.count - index > RESULTS_MAX - granted.get(task.claim).size()) {
            return Outcome.TOO_MANY;
        }
        if (task.asked.all()) {
            return tryWith(task, task.all.get(index), index, Position.START);
        }
        for (int p = start.pool; p < pools.size(); p++) {
            Pool pool = pools.get(p);
            for (int s = p == start.pool ? start.slice : 0; s < pool.slices().size(); s++) {
                DeviceSlice slice = pool.slices().get(s);
                int first = p == start.pool && s == start.slice ? start.device : 0;
                for (int d = first; d < slice.devices.size(); d++) {
                    Device device = slice.devices.get(d);
                    if (isFree(task, device) && suits(allocator.claims.get(task.claim), task.asked, slice, device)) {
                        Outcome outcome = tryWith(task, new Candidate(pool, slice, device), index,
                                new Position(p, s, d + 1));
                        if (outcome != Outcome.NONE) {
                            return outcome;
                        }
                    }
                }
            }
        }
        return Outcome.NONE;
    }

    /** Allocates a device tentatively and recurses, backtracking on failure. */
    private Outcome tryWith(Task task, Candidate candidate, int index, Position next) {
        Device device = candidate.device;
        DeviceClaim claim = allocator.claims.get(task.claim);
        if (!isFree(task, device) || !fits(claim, task.asked, device, true) || isTainted(task.asked, device)) {
            return Outcome.NONE;
        }
        boolean counts = !device.consumes.isEmpty() && !(device.shared && isShared(device.id));
        if (counts && !count(candidate)) {
            return Outcome.NONE;
        }
        int agreed = agree(task, device);
        Outcome outcome = Outcome.NONE;
        if (agreed == constraints.get(task.claim).size()) {
            Grant grant = grant(task, candidate);
            outcome = nextDevice(task, index + 1, next);
            if (outcome == Outcome.FOUND) {
                return outcome;
            }
            takeBack(grant);
        } else if (task.asked.all()) {
            throw new AllocationException(where(claim, task.asked.name()) + ": cannot add device " + device.id
                    + " because a claim constraint would not be satisfied");
        }
        for (int i = agreed - 1; i >= 0; i--) {
            constraints.get(task.claim).get(i).remove(claim.requests().get(task.request), task.asked);
        }
        if (counts) {
            uncount(candidate);
        }
        return outcome;
    }

    private Grant grant(Task task, Candidate candidate) {
        Device device = candidate.device;
        Map<String, Quantity> part = null;
        if (device.shared) {
            part = new HashMap<>();
            for (Map.Entry<String, Capacity> capacity : device.capacity.entrySet()) {
                part.put(capacity.getKey(), capacity.getValue().consumed(capacity.getKey(),
                        task.asked.capacity().get(capacity.getKey())));
            }
            shared.computeIfAbsent(device.id, any -> new ArrayList<>()).add(part);
        } else {
            taken.computeIfAbsent(device.id, any -> new HashSet<>()).add(task.claim);
        }
        Grant grant = new Grant(task, device, candidate.slice, part,
                device.shared ? Uuids.next(allocator.random) : "");
        granted.get(task.claim).add(grant);
        return grant;
    }

    private void takeBack(Grant grant) {
        DeviceId id = grant.device.id;
        granted.get(grant.task.claim).removeLast();
        if (grant.consumed == null) {
            taken.getOrDefault(id, new HashSet<>()).remove(grant.task.claim);
        } else {
            shared.computeIfPresent(id, (same, parts) -> {
                parts.removeLast();
                return parts.isEmpty() ? null : parts;
            });
        }
    }

    // ---- checks

    private boolean isFree(Task task, Device device) {
        Set<Integer> claims = taken.getOrDefault(device.id, Set.of());
        return task.asked.adminAccess()
                ? !claims.contains(task.claim)
                : claims.isEmpty() && !allocator.usage.isTaken(device.id);
    }

    private boolean isShared(DeviceId device) {
        return shared.containsKey(device) || allocator.usage.shares(device) != null;
    }

    private boolean isTainted(DeviceClaim.Alternative asked, Device device) {
        return !Toleration.allowsScheduling(asked.tolerations(), device.taints)
                || allocator.taintRules.stream()
                        .anyMatch(rule -> rule.selects(device.id) && rule.taint().preventsScheduling()
                                && !Toleration.tolerated(asked.tolerations(), rule.taint()));
    }

    /**
     * Whether the device has the requested capacity.
     *
     * @param left whether to subtract the capacity that other allocations consume
     */
    private boolean fits(DeviceClaim claim, DeviceClaim.Alternative asked, Device device, boolean left) {
        if (!device.capacity.keySet().containsAll(asked.capacity().keySet())) {
            return false;
        }
        Map<String, Quantity> sums = new HashMap<>();
        try {
            device.capacity.forEach(
                    (name, capacity) -> sums.put(name, capacity.consumed(name, asked.capacity().get(name))));
        } catch (AllocationException e) {
            throw new AllocationException(where(claim, asked.name()) + ": checking capacity for device "
                    + (left ? device.id : device.id.name()) + ": " + e.getMessage());
        }
        for (Map.Entry<String, Capacity> capacity : device.capacity.entrySet()) {
            if (!capacity.getValue().permits(sums.getOrDefault(capacity.getKey(), Quantity.ZERO))) {
                return false;
            }
        }
        if (left) {
            Map<String, Quantity> others = allocator.usage.shares(device.id);
            Quantities.add(sums, others == null ? Map.of() : others);
            shared.getOrDefault(device.id, List.of()).forEach(part -> Quantities.add(sums, part));
        }
        return device.capacity.entrySet().stream().allMatch(capacity -> sums
                .getOrDefault(capacity.getKey(), Quantity.ZERO).compareTo(capacity.getValue().value()) <= 0);
    }

    /** Adds a device to the claim's constraints until one rejects it. Returns the number that accepted it. */
    private int agree(Task task, Device device) {
        DeviceClaim.Request request = allocator.claims.get(task.claim).requests().get(task.request);
        List<ConstraintState> all = constraints.get(task.claim);
        int agreed = 0;
        while (agreed < all.size() && all.get(agreed).add(request, task.asked, device)) {
            agreed++;
        }
        return agreed;
    }

    /** Consumes the device's shared counters from its pool. Returns false if they are insufficient. */
    private boolean count(Candidate candidate) {
        Map<String, Map<String, Quantity>> sums = consumed.computeIfAbsent(candidate.pool.id(),
                any -> new HashMap<>());
        candidate.device.consumes.forEach(use -> Quantities
                .add(sums.computeIfAbsent(use.counterSet(), any -> new HashMap<>()), use.counters()));
        boolean enough = allocator.free(candidate.pool).entrySet().stream()
                .allMatch(set -> set.getValue().entrySet().stream()
                        .allMatch(counter -> counter.getValue().compareTo(sums
                                .getOrDefault(set.getKey(), Map.of())
                                .getOrDefault(counter.getKey(), Quantity.ZERO)) >= 0));
        if (!enough) {
            uncount(candidate);
        }
        return enough;
    }

    private void uncount(Candidate candidate) {
        Map<String, Map<String, Quantity>> sums = consumed.getOrDefault(candidate.pool.id(), Map.of());
        candidate.device.consumes.forEach(
                use -> Quantities.subtract(sums.getOrDefault(use.counterSet(), Map.of()), use.counters()));
    }
}
