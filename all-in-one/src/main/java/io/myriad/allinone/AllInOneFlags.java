package io.myriad.allinone;

import java.util.List;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags of the process itself. Those of the services are in the {@link ArgumentsFile}. */
public final class AllInOneFlags extends ServiceFlags {
    public AllInOneFlags() {
        super("all-in-one", FlagTable.of(AllInOneFlags.class, "all-in-one", "Runs Myriad's services in one process."));
    }

    @Override
    public List<String> loggers() {
        return List.of("io.myriad");
    }
}
