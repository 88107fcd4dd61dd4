package io.myriad.controller;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.controller}. */
public final class ControllerFlags extends ServiceFlags {
    static final FlagTable TABLE = FlagTable.of(ControllerFlags.class, "controller-service",
            "Runs the controllers of Kubernetes.");

    public ControllerFlags() {
        super("controller", TABLE);
    }
}
