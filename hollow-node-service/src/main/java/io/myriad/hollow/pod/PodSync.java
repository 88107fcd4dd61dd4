package io.myriad.hollow.pod;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.api.EventType;
import io.myriad.hollow.command.ContainerOutcome;
import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.Digest;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.Reference;
import io.myriad.hollow.preflight.Refusal;
import io.myriad.hollow.time.Millis;

/** One pass over a pod, which brings its sandbox and containers up to date with the current time. */
final class PodSync implements SyncPass {
    private final long now;
    private final PodRuntime runtime;
    private long next = Millis.NEVER;
    private boolean changed;
    private boolean awaitsLookup;

    PodSync(PodRuntime runtime, long now) {
        this.runtime = runtime;
        this.now = now;
    }

    // ---- inputs

    @Override
    public long now() {
        return now;
    }

    @Override
    public PodView pod() {
        return runtime.worker().pod();
    }

    @Override
    public PodSpec spec() {
        return runtime.allocated();
    }

    @Override
    public String address() {
        return runtime.address();
    }

    @Override
    public boolean nodeHasImage(String image) {
        return spec().behavior().imagesLoaded() || runtime.worker().node().pulls(image);
    }

    @Override
    public long stopMillis() {
        return runtime.worker().node().context.profile().podStopMillis();
    }

    @Override
    public @Nullable ContainerOutcome outcome(Container container, int restarts) {
        PodCommandState commands = runtime.commands();
        if (commands == null) {
            return ContainerOutcome.ENTRYPOINT;
        }
        PodOutcome outcome = commands.outcome(this);
        return outcome == null ? null : outcome.of(container.name(), restarts);
    }

    @Override
    public @Nullable String unresolved(String owner, List<Reference> references) {
        String problem = references.isEmpty() ? "" : runtime.lookups().take(owner, references);
        awaitsLookup |= problem == null;
        return problem;
    }

    @Override
    public String message(Refusal refusal, String container) {
        return refusal.message(pod().uid(), Digest.of(pod().uid() + container));
    }

    @Override
    public boolean hasUnfitValue(List<Reference> references) {
        NodePods node = runtime.worker().node();
        return node.context.objects().hasUnfitValue(node.index, references);
    }

    @Override
    public boolean awaitsLookup() {
        return awaitsLookup;
    }

    // ---- effects

    @Override
    public void reevaluate(boolean always) {
        runtime.reevaluate(always);
    }

    @Override
    public boolean isDue(long time) {
        if (time > now) {
            wakeAt(time);
        }
        return time <= now;
    }

    @Override
    public void wakeAt(long time) {
        next = Math.min(next, time);
    }

    @Override
    public void change() {
        changed = true;
    }

    @Override
    public void normal(Container container, String reason, String message) {
        runtime.worker().node().events.record(pod(), container, EventType.NORMAL, reason, message);
    }

    @Override
    public void warning(Container container, String reason, String message) {
        runtime.worker().node().events.record(pod(), container, EventType.WARNING, reason, message);
    }

    // ---- results

    /** Returns when the next pass is due, or {@link Millis#NEVER}. */
    long next() {
        return next;
    }

    boolean hasChanged() {
        return changed;
    }
}
