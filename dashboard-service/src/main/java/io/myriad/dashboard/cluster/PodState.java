package io.myriad.dashboard.cluster;

import java.util.List;

import com.github.benmanes.caffeine.cache.Interner;
import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;

/**
 * What the dashboard keeps of a pod.
 *
 * @param status a word such as {@code Running} or {@code CrashLoopBackOff}
 * @param symptom null if it is healthy or terminating
 */
public record PodState(PodInfo info, String status, long restarts, @Nullable Symptom symptom) {
    /** The pods of a workload share most of their values. */
    private static final Interner<Object> SHARED = Interner.newWeakInterner();

    /** The groups in which pods are counted. */
    public enum Group {
        READY, NOT_READY, PENDING, TERMINATING, SUCCEEDED, FAILED
    }

    public static PodState of(ApiObject object) {
        PodInfo pod = PodInfo.of(object);
        ObjectView view = Views.of(object);
        ObjectView status = view.at("status");
        long restarts = 0;
        for (String list : List.of("initContainerStatuses", "containerStatuses")) {
            for (ObjectView container : status.at(list)) {
                restarts += container.at("restartCount").integer();
            }
        }
        if (pod.terminating()) {
            return new PodState(compact(pod), "Terminating", restarts, null);
        }
        if (pod.phase() == PodInfo.Phase.READY || status.at("phase").text().equals("Succeeded")) {
            return new PodState(compact(pod), pod.phase() == PodInfo.Phase.READY ? "Running" : "Completed", restarts,
                    null);
        }
        Symptom symptom = shared(Symptom.of(pod, view));
        return new PodState(compact(pod), symptom.status(), restarts, symptom);
    }

    public Workload id() {
        return new Workload("Pod", info.key().namespace(), info.key().name());
    }

    /** Whether it has no controller of a kind that the dashboard reads, so that it is listed as a workload itself. */
    public boolean isStandalone() {
        return info.management() != PodInfo.Management.BUILTIN && !info.owner().kind().equals("DaemonSet");
    }

    public Group group() {
        if (info.terminating()) {
            return Group.TERMINATING;
        }
        return switch (info.phase()) {
            case READY -> Group.READY;
            case NOT_READY -> Group.NOT_READY;
            case PENDING -> Group.PENDING;
            case ENDED -> symptom == null ? Group.SUCCEEDED : Group.FAILED;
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
