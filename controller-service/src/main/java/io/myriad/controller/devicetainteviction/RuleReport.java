package io.myriad.controller.devicetainteviction;

import io.myriad.model.taint.Taint;

/** The EvictionInProgress condition of a DeviceTaintRule, which reports what it evicts or would evict. */
record RuleReport(boolean inProgress, String reason, String message) {
    /**
     * @param pods the number of pods that are, or would be, pending eviction
     * @param namespaces the number of their namespaces
     * @param evicted the number of pods evicted since the controller started
     * @param published the number of devices that the rule selects; counted only for the effect None
     * @param allocated the number of those that are allocated; counted only for the effect None
     */
    static RuleReport of(Taint.Effect effect, int pods, int namespaces, int evicted, int published, int allocated) {
        String gone = evicted == 0 ? "" : count(evicted, "pod", "pods") + " evicted since starting the controller.";
        String where = count(namespaces, "namespace", "different namespaces");
        if (effect == Taint.Effect.NO_EXECUTE) {
            return pods == 0
                    ? new RuleReport(false, evicted > 0 ? "Completed" : "NotStarted", gone)
                    : new RuleReport(true, "PodsPendingEviction",
                            join(count(pods, "pod needs", "pods need") + " to be evicted in " + where + ".", gone));
        }
        if (effect == Taint.Effect.NONE) {
            return new RuleReport(false, "NoEffect",
                    join(count(published, "published device", "published devices") + " selected. "
                            + count(allocated, "allocated device", "allocated devices") + " selected. "
                            + count(pods, "pod", "pods") + " would be evicted in " + where
                            + " if the effect was NoExecute. This information will not be updated again. "
                            + "Recreate the DeviceTaintRule to trigger an update.", gone));
        }
        return new RuleReport(false, "OtherEffect", join("Eviction only happens for the NoExecute effect.", gone));
    }

    private static String count(int number, String one, String several) {
        return number + " " + (number == 1 ? one : several);
    }

    private static String join(String message, String more) {
        return more.isEmpty() ? message : message + " " + more;
    }
}
