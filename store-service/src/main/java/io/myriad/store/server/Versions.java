package io.myriad.store.server;

/** The versions of etcd that a member reports. Clients use them to decide which calls are available. */
final class Versions {
    static final String SERVER = "3.7.3";
    static final String STORAGE = "3.7.0";
    static final String CLUSTER = "3.7";

    private Versions() {}
}
