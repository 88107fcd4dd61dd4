package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.DiskUse;
import io.myriad.scheduler.model.HostPort;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.Resources;

/**
 * A node and its pods, like upstream's NodeInfo. The amounts that every scheduling cycle reads are adjacent fields, so
 * a candidate costs one or two cache lines. A pod may be observed before its node, in which case {@link #node} is null.
 */
final class NodeState {
    private static final long[] NO_AMOUNTS = new long[0];

    final int id;
    final String name;
    @Nullable
    Node node;
    /** Incremented on every change that can affect this node's feasibility or score. */
    long version;
    /** Whether the node exists, is schedulable and has no taints, so that most filters need not read it. */
    boolean plain;
    /** The size of {@link #pods}. */
    int podCount;
    long allocatableMilliCpu;
    long allocatableMemoryBytes;
    long usedMilliCpu;
    long usedMemoryBytes;
    long scoredMilliCpu;
    long scoredMemoryBytes;
    long allocatableEphemeralBytes;
    long usedEphemeralBytes;
    int allowedPods;
    private long[] allocatableScalars = NO_AMOUNTS;
    private long[] usedScalars = NO_AMOUNTS;
    final List<Pod> pods = new ArrayList<>(0);
    private @Nullable List<HostPort> ports;
    /** The pods nominated for this node. They count against pods of equal or lower priority. */
    List<Pod> nominated = List.of();

    NodeState(int id, String name) {
        this.id = id;
        this.name = name;
    }

    void setNode(@Nullable Node newNode, ResourceNumbers numbers) {
        node = newNode;
        plain = newNode != null && !newNode.unschedulable() && newNode.taints().isEmpty();
        Resources allocatable = newNode == null ? Resources.NONE : newNode.allocatable();
        allocatableMilliCpu = allocatable.milliCpu();
        allocatableMemoryBytes = allocatable.memoryBytes();
        allocatableEphemeralBytes = allocatable.ephemeralStorageBytes();
        allowedPods = newNode == null ? 0 : newNode.allowedPods();
        allocatableScalars = NO_AMOUNTS;
        allocatable.scalars().forEach((name, amount) -> {
            int number = numbers.of(name);
            allocatableScalars = reach(allocatableScalars, number);
            allocatableScalars[number] = amount;
        });
    }

    long allocatableScalar(int number) {
        return number < allocatableScalars.length ? allocatableScalars[number] : 0;
    }

    long usedScalar(int number) {
        return number < usedScalars.length ? usedScalars[number] : 0;
    }

    /** Returns the node's allocatable amount of a resource. */
    long allocatable(String name, ResourceNumbers numbers) {
        return switch (name) {
            case "cpu" -> allocatableMilliCpu;
            case "memory" -> allocatableMemoryBytes;
            case "ephemeral-storage" -> allocatableEphemeralBytes;
            default -> allocatableScalar(numbers.of(name));
        };
    }

    /** Returns the total requests of the node's pods for a resource. */
    long used(String name, ResourceNumbers numbers) {
        return switch (name) {
            case "cpu" -> usedMilliCpu;
            case "memory" -> usedMemoryBytes;
            case "ephemeral-storage" -> usedEphemeralBytes;
            default -> usedScalar(numbers.of(name));
        };
    }

    /** Returns the non-zero requests used for scoring, in which containers without requests count with a default. */
    long scored(String name, ResourceNumbers numbers) {
        return switch (name) {
            case "cpu" -> scoredMilliCpu;
            case "memory" -> scoredMemoryBytes;
            default -> used(name, numbers);
        };
    }

    void add(Pod pod, TemplateState template) {
        pods.add(pod);
        podCount++;
        use(template, 1);
        if (!pod.template().hostPorts().isEmpty()) {
            List<HostPort> taken = ports == null ? new ArrayList<>(2) : ports;
            taken.addAll(pod.template().hostPorts());
            ports = taken;
        }
    }

    /** Returns the pod with this UID, which must be on the node. */
    Pod find(String uid) {
        for (int i = pods.size() - 1; i >= 0; i--) {
            if (pods.get(i).uid().equals(uid)) {
                return pods.get(i);
            }
        }
        throw new IllegalStateException("pod " + uid + " is not on node " + name);
    }

    /** Replaces a pod with a newer version, which must not differ in any counted property. */
    void replace(Pod before, Pod now) {
        pods.set(slot(before), now);
    }

    void remove(Pod pod, TemplateState template) {
        pods.set(slot(pod), pods.getLast());
        pods.removeLast();
        podCount--;
        use(template, -1);
        List<HostPort> taken = ports;
        if (taken != null) {
            pod.template().hostPorts().forEach(taken::remove); // remove one entry per port; other pods may have equal ones
            ports = taken.isEmpty() ? null : taken;
        }
    }

    private int slot(Pod pod) {
        for (int i = pods.size() - 1; i >= 0; i--) {
            if (pods.get(i) == pod) {
                return i;
            }
        }
        throw new IllegalStateException("pod " + pod.uid() + " is not on node " + name);
    }

    private void use(TemplateState template, int sign) {
        Resources resources = template.template.requests().resources();
        usedMilliCpu += sign * resources.milliCpu();
        usedMemoryBytes += sign * resources.memoryBytes();
        usedEphemeralBytes += sign * resources.ephemeralStorageBytes();
        scoredMilliCpu += sign * template.template.requests().scoredMilliCpu();
        scoredMemoryBytes += sign * template.template.requests().scoredMemoryBytes();
        for (int i = 0; i < template.scalarNumbers.length; i++) {
            int number = template.scalarNumbers[i];
            usedScalars = reach(usedScalars, number);
            usedScalars[number] += sign * template.scalarAmounts[i];
        }
    }

    /** Whether any of the given host ports conflicts with one in use. */
    boolean conflicts(List<HostPort> wanted) {
        List<HostPort> taken = ports;
        if (taken != null) {
            for (int i = 0; i < wanted.size(); i++) {
                for (int j = 0; j < taken.size(); j++) {
                    if (wanted.get(i).conflicts(taken.get(j))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Whether any of the given disks conflicts with one that a pod on the node mounts. */
    boolean usesOneOf(List<DiskUse> disks) {
        for (Pod pod : pods) {
            for (DiskUse used : pod.template().disks()) {
                if (disks.stream().anyMatch(used::conflicts)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static long[] reach(long[] amounts, int number) {
        return number < amounts.length ? amounts : Arrays.copyOf(amounts, number + 1);
    }
}
