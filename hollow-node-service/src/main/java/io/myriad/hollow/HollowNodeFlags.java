package io.myriad.hollow;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.hollow-nodes}. */
public final class HollowNodeFlags extends ServiceFlags {
    static final FlagTable TABLE = FlagTable.of(HollowNodeFlags.class, "hollow-nodes",
            "Simulates nodes and the pods on them.");

    public HollowNodeFlags() {
        super("hollow-nodes", TABLE);
    }
}
