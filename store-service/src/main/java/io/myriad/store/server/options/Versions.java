package io.myriad.store.server.options;

/** The versions of etcd that a member reports. Clients use them to decide which calls are available. */
public final class Versions {
    public static final String SERVER = "3.7.3";
    public static final String STORAGE = "3.7.0";
    public static final String CLUSTER = "3.7";

    private Versions() {}
}
