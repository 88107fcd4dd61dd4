package io.myriad.scheduler.device;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.scheduler.model.Node;

/** The node requirements of a pod's ResourceClaims during one scheduling cycle. */
public final class DeviceRequirements {
    /** The requirements of a pod without claims. */
    public static final DeviceRequirements NONE = new DeviceRequirements("", List.of(), Set.of(), null,
            node -> Plan.NOTHING, 0);
    /** Maximum number of subrequests in a request. */
    private static final int ALTERNATIVES_MAX = 8;

    /** Why a node is not feasible. */
    public enum Obstacle {
        /** Too few available devices satisfy the claims. */
        LACK,
        /** A resource pool is invalid, and the other pools do not suffice. */
        INVALID_POOL,
        /** A claim's allocated devices are not available on the node. */
        ELSEWHERE,
        /** An extended resource claim from an earlier cycle must be deleted first. */
        LEFT_OVER
    }

    /**
     * The allocation work for a node.
     *
     * @param allocator the allocator, or null if no claim needs allocation
     * @param extended the extended resource claim, which is allocated last; or null
     */
    record Plan(@Nullable Allocator allocator, @Nullable ExtendedClaim extended) {
        static final Plan NOTHING = new Plan(null, null);
    }

    private record Answer(@Nullable Obstacle obstacle, List<ObjectNode> allocations, @Nullable ExtendedClaim extended) {
        Answer(Obstacle obstacle) {
            this(obstacle, List.of(), null);
        }
    }

    private final String refusal;
    private final List<DeviceClaim> claims;
    private final Set<DeviceClaim> failed;
    private final @Nullable DeviceClaim leftOver;
    private final Function<Node, Plan> plans;
    private final long timeoutNanos;
    private final Map<String, Answer> answers = new HashMap<>();
    private final Set<DeviceClaim> elsewhere = new LinkedHashSet<>();

    /**
     * @param refusal why the pod is unschedulable on every node, or empty
     * @param claims the pod's claims
     * @param failed the claims whose binding conditions failed or timed out
     * @param leftOver an extended resource claim from an earlier cycle, or null
     * @param plans returns the allocation work for a node
     * @param timeoutNanos the time limit for allocating on one node
     */
    DeviceRequirements(String refusal, List<DeviceClaim> claims, Set<DeviceClaim> failed,
            @Nullable DeviceClaim leftOver, Function<Node, Plan> plans, long timeoutNanos) {
        this.refusal = refusal;
        this.claims = claims;
        this.failed = failed;
        this.leftOver = leftOver;
        this.plans = plans;
        this.timeoutNanos = timeoutNanos;
    }

    static DeviceRequirements refused(String why) {
        return new DeviceRequirements(why, List.of(), Set.of(), null, node -> Plan.NOTHING, 0);
    }

    /** Returns why the pod is unschedulable on every node, or empty. */
    public String refusal() {
        return refusal;
    }

    /**
     * Returns why the node is not feasible, or null if it is.
     *
     * @throws AllocationException if a claim, class or slice is invalid
     */
    public @Nullable Obstacle reject(Node node) {
        return this == NONE ? null : answer(node).obstacle;
    }

    private Answer answer(Node node) {
        Answer known = answers.get(node.name());
        if (known == null) {
            known = look(node);
            answers.put(node.name(), known);
        }
        return known;
    }

    private Answer look(Node node) {
        if (leftOver != null) {
            return new Answer(Obstacle.LEFT_OVER);
        }
        List<ObjectNode> allocations = List.of();
        Plan plan = plans.apply(node);
        Allocator allocator = plan.allocator;
        if (allocator != null) {
            try {
                allocations = allocator.allocate(node, timeoutNanos);
            } catch (AllocationException e) {
                if (e.isOnNode()) {
                    return new Answer(Obstacle.INVALID_POOL);
                }
                throw new AllocationException("running \"DynamicResources\" filter plugin: " + e.getMessage());
            }
            if (allocations == null) {
                return new Answer(Obstacle.LACK);
            }
        }
        boolean here = true;
        for (DeviceClaim claim : claims) {
            if (claim.allocation() != null && (failed.contains(claim)
                    || !claim.allocation().nodes().matches(node.name(), node.labels()))) {
                elsewhere.add(claim);
                here = false;
            }
        }
        return here ? new Answer(null, allocations, plan.extended) : new Answer(Obstacle.ELSEWHERE);
    }

    /**
     * Returns a node's raw score, which is higher if it satisfies earlier subrequests; 0 if there are no subrequests.
     */
    public long preference(Node node) {
        long sum = 0;
        int next = 0;
        List<ObjectNode> allocations = this == NONE ? List.of() : answer(node).allocations;
        for (DeviceClaim claim : claims) {
            Set<String> names = new LinkedHashSet<>();
            if (claim.allocation() != null) {
                claim.allocation().results().forEach(result -> names.add(result.request()));
            } else if (next < allocations.size()) {
                for (JsonNode result : allocations.get(next++).path("devices").path("results")) {
                    names.add(result.path("request").asString());
                }
            }
            for (DeviceClaim.Request request : claim.requests()) {
                for (int i = 0; request.ranked() && i < request.alternatives().size(); i++) {
                    sum += names.contains(request.nameOf(request.alternatives().get(i))) ? ALTERNATIVES_MAX - i : 0;
                }
            }
        }
        return sum;
    }

    /** Returns the claim updates for binding the pod to the node. */
    List<DeviceGrant> grants(String pod, Node node) {
        List<DeviceGrant> grants = new ArrayList<>();
        int next = 0;
        Answer answer = answer(node);
        List<ObjectNode> allocations = answer.allocations;
        for (DeviceClaim claim : claims) {
            if (claim.allocation() == null) {
                grants.add(new DeviceGrant(claim, allocations.get(next++)));
            } else if (!claim.users().contains(pod)) {
                grants.add(new DeviceGrant(claim, null));
            }
        }
        if (answer.extended != null) {
            grants.add(new DeviceGrant(answer.extended.claim(), answer.extended, allocations.get(next)));
        }
        return grants;
    }

    /**
     * Returns an allocated claim that made some node infeasible and that no other pod uses, so that deallocating it may
     * help; or null.
     */
    public @Nullable DeviceClaim idle(String pod) {
        return leftOver != null
                ? leftOver
                : elsewhere.stream().filter(claim -> claim.users().stream().allMatch(pod::equals)).findFirst()
                        .orElse(null);
    }
}
