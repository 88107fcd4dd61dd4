package io.myriad.apiserver;

import java.util.List;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.apiserver}. */
public final class ApiserverFlags extends ServiceFlags {
    static final FlagTable TABLE = FlagTable.of(ApiserverFlags.class, "kube-apiserver", "Serves the Kubernetes API.");

    public ApiserverFlags() {
        super("apiserver", TABLE);
    }

    @Override
    public List<String> loggers() {
        return List.of(ApiserverFlags.class.getPackageName());
    }
}
