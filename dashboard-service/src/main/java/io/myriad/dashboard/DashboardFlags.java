package io.myriad.dashboard;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.dashboard}. */
public final class DashboardFlags extends ServiceFlags {
    public DashboardFlags() {
        super("dashboard", FlagTable.of(DashboardFlags.class, "dashboard", "Shows a cluster in the browser."));
    }
}
