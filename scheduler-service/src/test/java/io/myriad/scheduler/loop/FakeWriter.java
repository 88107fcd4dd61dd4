package io.myriad.scheduler.loop;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.scheduler.core.VolumeRequirements;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.model.Pod;

/** Remembers what is written. Bindings and reservations are answered by the test. */
final class FakeWriter implements PodWriter {
    final List<Pod> bound = new ArrayList<>();
    final List<String> explained = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final List<String> displaced = new ArrayList<>();
    final List<String> provided = new ArrayList<>();
    final List<Pod> reserved = new ArrayList<>();
    final Map<String, DeviceGrant> granted = new HashMap<>();
    final List<String> released = new ArrayList<>();
    int room = 100;

    @Override
    public int availableBindings() {
        return room - bound.size();
    }

    @Override
    public void bindVolumes(Pod pod, VolumeRequirements.Bindings volumes) {
        provided.add(volumes.dynamicProvisions() + " for " + pod.name() + " on " + pod.node());
    }

    @Override
    public void reserve(Pod pod, List<DeviceGrant> grants) {
        reserved.add(pod);
        grants.forEach(grant -> granted.put(grant.claim().name(), grant));
    }

    @Override
    public void unreserve(Pod pod, DeviceClaim claim) {
        released.add(claim.name() + " from " + pod.name());
    }

    @Override
    public void deallocate(DeviceClaim claim) {
        released.add(claim.name());
    }

    @Override
    public void bind(Pod pod) {
        if (pod.name().equals("poison")) {
            throw new StackOverflowError("too deep");
        }
        bound.add(pod);
    }

    @Override
    public void updateStatus(Pod pod, Pod.Condition condition, String nominatedNode) {
        explained.add(pod.name() + " " + (condition == null ? "" : condition.reason() + " " + condition.message())
                + " nominated:" + nominatedNode);
    }

    @Override
    public void event(Pod pod, boolean warning, String reason, String action, String note) {
        events.add((warning ? "Warning " : "Normal ") + reason + ": " + note);
    }

    @Override
    public void preempt(Pod victim, Pod preemptor) {
        displaced.add(victim.name() + " for " + preemptor.name());
    }
}
