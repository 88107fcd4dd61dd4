package io.myriad.bench;

import java.io.IOException;
import java.util.List;

import io.myriad.bench.local.BookmarkLoad;
import io.myriad.bench.local.HandoverLoad;
import io.myriad.terminal.Progress;

/** Puts one kind of load on a server and measures its performance. */
public interface LoadGenerator {
    /** Runs the load to completion, reporting progress to the step. */
    List<Figure> run(Target target, Settings settings, Progress.Step step) throws IOException, InterruptedException;

    /** Returns the generator for a load that targets a single server. */
    static LoadGenerator of(Load load) {
        return switch (load) {
            case FILL -> new FillLoad();
            case LIST -> new ListLoad();
            case KUBECTL -> KubectlLoad::getPods;
            case DESCRIBE -> KubectlLoad::describeNodes;
            case NODE -> new SelectionLoad(SelectionLoad::ofNodes);
            case LABEL -> new SelectionLoad(SelectionLoad::ofApps);
            case LEASE -> new LeaseLoad();
            case HEARTBEAT -> new HeartbeatLoad();
            case CUSTOM -> new CustomResourceLoad();
            case BOOKMARKS -> new BookmarkLoad();
            case HANDOVER -> new HandoverLoad();
            case WATCH -> new WatchLoad();
            case STORM -> new StormLoad();
            case CHURN -> new ChurnLoad();
            case IDLE -> new IdleLoad();
            case SOAK -> new SoakLoad();
            case ROLLOUT, COMPARE, CLEAN -> throw new IllegalArgumentException(load + " has no generator");
        };
    }
}
