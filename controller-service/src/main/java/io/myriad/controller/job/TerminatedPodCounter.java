package io.myriad.controller.job;

import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;

/**
 * Tracks the number of finished pods that still have the Job tracking finalizer, which shows whether the controller
 * keeps up.
 */
record TerminatedPodCounter(JobMetrics metrics) implements InformerHandler<Pod> {
    @Override
    public void added(ObjectKey key, Pod now, boolean initial) {
        changed(false, waits(now));
    }

    @Override
    public void updated(ObjectKey key, Pod before, Pod now) {
        changed(waits(before), waits(now));
    }

    @Override
    public void deleted(ObjectKey key, Pod last) {
        changed(waits(last), false);
    }

    private void changed(boolean before, boolean now) {
        if (before != now) {
            metrics.endedPodTracked(now);
        }
    }

    private static boolean waits(Pod pod) {
        return pod.finished() && pod.tracked();
    }
}
