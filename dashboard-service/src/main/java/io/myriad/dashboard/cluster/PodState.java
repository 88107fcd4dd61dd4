package io.myriad.dashboard.cluster;

import java.util.List;

import com.github.benmanes.caffeine.cache.Interner;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;

/**
 * What the dashboard keeps of a pod.
 *
 * @param status a word such as {@code Running} or {@code CrashLoopBackOff}
 */
public record PodState(PodInfo info, String status, long restarts) {
    /** The pods of a workload share most of their values. */
    private static final Interner<Object> SHARED = Interner.newWeakInterner();
    private static final String COMPLETED = "Completed";

    /** The groups in which pods are counted. */
    public enum Group {
        READY, NOT_READY, PENDING, TERMINATING, SUCCEEDED, FAILED
    }

    public static PodState of(ApiObject object) {
        PodInfo pod = PodInfo.of(object);
        ObjectView status = Views.of(object).at("status");
        String phase = status.at("phase").text();
        String reason = status.at("reason").text();
        long restarts = 0;
        for (String list : List.of("initContainerStatuses", "containerStatuses")) {
            for (ObjectView container : status.at(list)) {
                restarts += container.at("restartCount").integer();
                reason = reason.isEmpty() ? container.at("state").at("waiting").at("reason").text() : reason;
            }
        }
        if (pod.terminating()) {
            reason = "Terminating";
        } else if (phase.equals("Succeeded")) {
            reason = COMPLETED;
        } else if (reason.isEmpty()) {
            reason = pod.phase() == PodInfo.Phase.NOT_READY ? "NotReady" : phase;
        }
        return new PodState(compact(pod), shared(reason), restarts);
    }

    public Group group() {
        if (info.terminating()) {
            return Group.TERMINATING;
        }
        return switch (info.phase()) {
            case READY -> Group.READY;
            case NOT_READY -> Group.NOT_READY;
            case PENDING -> Group.PENDING;
            case ENDED -> status.equals(COMPLETED) ? Group.SUCCEEDED : Group.FAILED;
        };
    }

    public boolean isHealthy() { return group() == Group.READY || group() == Group.SUCCEEDED; }

    private static PodInfo compact(PodInfo pod) {
        return new PodInfo(new ObjectKey(shared(pod.key().namespace()), pod.key().name()), pod.uid(),
                shared(pod.owner()),
                pod.management(), shared(pod.node()), pod.phase(), pod.terminating(), pod.preempted(), pod.held(),
                shared(pod.waiting()), shared(pod.requests()), shared(pod.tolerations()), shared(pod.labels()),
                pod.placement());
    }

    @SuppressWarnings("unchecked")
    private static <T> T shared(T value) {
        return (T) SHARED.intern(value);
    }
}
