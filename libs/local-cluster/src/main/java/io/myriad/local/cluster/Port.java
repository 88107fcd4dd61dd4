package io.myriad.local.cluster;

import java.util.Locale;

/** The kinds of port that a service listens on. */
public enum Port {
    /** The store's client API: gRPC and HTTP over TLS. */
    CLIENT,
    /** The store's peer port. */
    PEER,
    /** HTTPS with upstream's endpoints: the API in the API server, health and metrics in the other services. */
    SECURE,
    /** The Actuator: plain HTTP, on the loopback interface only. */
    MANAGEMENT;

    /** Returns the name used in tables and files. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
