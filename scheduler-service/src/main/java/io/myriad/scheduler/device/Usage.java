package io.myriad.scheduler.device;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Quantity;

/** Tracks the allocated devices and their consumed capacity. */
final class Usage {
    private static final class Share {
        int claims;
        final Map<String, Quantity> consumed = new HashMap<>();
    }

    private final Map<DeviceId, Integer> whole = new HashMap<>();
    private final Map<DeviceId, Share> shared = new HashMap<>();

    void add(Allocation allocation) {
        for (Allocation.Result result : allocation.results()) {
            if (result.shared() && !result.adminAccess()) {
                Share share = shared.computeIfAbsent(result.device(), any -> new Share());
                share.claims++;
                Quantities.add(share.consumed, result.consumed());
            } else if (!result.adminAccess()) {
                whole.merge(result.device(), 1, Integer::sum);
            }
        }
    }

    void remove(Allocation allocation) {
        for (Allocation.Result result : allocation.results()) {
            if (result.shared() && !result.adminAccess()) {
                shared.computeIfPresent(result.device(), (device, share) -> {
                    Quantities.subtract(share.consumed, result.consumed());
                    return --share.claims == 0 ? null : share;
                });
            } else if (!result.adminAccess()) {
                whole.computeIfPresent(result.device(), (device, claims) -> claims == 1 ? null : claims - 1);
            }
        }
    }

    /** Whether the device is allocated exclusively. */
    boolean isTaken(DeviceId device) {
        return whole.containsKey(device);
    }

    /** Whether the device is allocated, exclusively or in part. */
    boolean isUsed(DeviceId device) {
        return whole.containsKey(device) || shared.containsKey(device);
    }

    /** Returns the consumed capacity of a shared device, or null if no claim has a share. */
    @Nullable
    Map<String, Quantity> shares(DeviceId device) {
        Share share = shared.get(device);
        return share == null ? null : share.consumed;
    }

}
