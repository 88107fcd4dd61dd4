package io.myriad.hollow.pod;

import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.Digest;
import io.myriad.hollow.preflight.PodChecks;

/** What a pod needs before its containers can start: its volumes and an IP address. */
final class PodSandbox {
    private String address = "";
    /** When the sandbox was created or, until then, when the next attempt is due. */
    private long time;
    private boolean created;
    /** The last problem that an event has reported. */
    private String problem = "";

    /** Returns the pod's primary IP, or empty. It remains known after the sandbox is released. */
    String address() {
        return address;
    }

    boolean isCreated() { return created; }

    /** Returns when the sandbox was created. */
    long createdAt() {
        return time;
    }

    void createAt(long due) {
        time = due;
    }

    /** Adopts the sandbox of a pod that has an IP, and thus its volumes. */
    void adopt(PodWorker worker, long since) {
        address = worker.pod().address();
        time = since;
        created = true;
        worker.node().addresses().reserve(address);
        worker.node().context.mounts().adopt(worker);
    }

    /** Creates the sandbox if that is due and possible. */
    void sync(PodWorker worker, PodSync sync) {
        if (created || !sync.isDue(time)) {
            return;
        }
        String missing = sync.unresolved("", sync.spec().references());
        if (missing == null) {
            return;
        }
        if (!missing.isEmpty()) {
            fail(worker, sync, "FailedMount", missing);
            return;
        }
        PodChecks checks = sync.spec().checks();
        PodChecks.Obstacle obstacle = checks.obstacle(worker.node().view().version());
        obstacle = obstacle == null ? sync.pod().hostNameObstacle() : obstacle;
        if (obstacle != null) {
            // Only a change of the pod can help, and that causes a sync.
            report(worker, obstacle.reason(), sync.message(obstacle.refusal(), ""));
            return;
        }
        VolumeMounts.Result volumes = worker.node().context.mounts().mount(worker, () -> {
            time = 0;
            worker.after(0, () -> worker.run(PodRuntime::sync));
        });
        if (!volumes.mounted()) {
            fail(worker, sync, "FailedAttachVolume", volumes.conflict());
            return;
        }
        address = sync.spec().hostNetwork()
                ? worker.node().hostAddresses().getFirst()
                : worker.node().addresses().allocate();
        if (address.isEmpty()) {
            fail(worker, sync, "FailedCreatePodSandBox",
                    "Failed to create pod sandbox: rpc error: code = Unknown desc ="
                            + " failed to setup network for sandbox \"" + Digest.of(sync.pod().uid())
                            + "\": failed to allocate for range 0: no IP addresses available in the node's pod CIDR");
            return;
        }
        for (String warning : checks.dnsWarnings()) {
            report(worker, "DNSConfigForming", warning);
        }
        created = true;
        time = sync.now();
        problem = "";
        sync.change();
    }

    /** Schedules a retry, and reports the problem if it is new. */
    private void fail(PodWorker worker, PodSync sync, String reason, String message) {
        time = sync.now() + SyncPass.PERIOD_MILLIS;
        sync.wakeAt(time);
        report(worker, reason, message);
    }

    private void report(PodWorker worker, String reason, String message) {
        if (!message.isEmpty() && !message.equals(problem)) {
            problem = message;
            worker.node().events.warning(worker.pod(), reason, message);
        }
    }

    /** Frees the address and the volumes for other pods. Call it once. */
    void release(PodWorker worker) {
        worker.node().addresses().release(address);
        worker.node().context.mounts().unmount(worker);
    }
}
