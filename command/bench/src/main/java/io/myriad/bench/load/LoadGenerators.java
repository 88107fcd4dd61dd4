package io.myriad.bench.load;

import io.myriad.bench.FillLoad;
import io.myriad.bench.Load;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.local.BookmarkLoad;
import io.myriad.bench.local.HandoverLoad;

/** The table of generators. It is not part of {@link LoadGenerator}, which would then depend on its implementations. */
final class LoadGenerators {
    private LoadGenerators() {}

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
            case ROLLOUT, UPGRADE, DAY, COMPARE, CLEAN ->
                throw new IllegalArgumentException(load + " has no generator");
        };
    }
}
