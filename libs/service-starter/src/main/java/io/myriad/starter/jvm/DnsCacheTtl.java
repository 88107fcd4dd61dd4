package io.myriad.starter.jvm;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache to one second, unless it is configured otherwise. A pod that restarts gets a new
 * address under the same name, which the JVM would ignore for 30 seconds.
 */
public final class DnsCacheTtl {
    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String UNKNOWN = "networkaddress.cache.negative.ttl";
    /** The JDK's default time to live for failed lookups. */
    private static final String JDK_UNKNOWN_SECONDS = "10";
    private static final String SECONDS = "1";

    private DnsCacheTtl() {}

    /** Sets the times to live. Must be called before the first lookup, when the JVM reads them. */
    public static void shorten() {
        if (Security.getProperty(FOUND) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(FOUND, SECONDS);
        }
        if (JDK_UNKNOWN_SECONDS.equals(Security.getProperty(UNKNOWN))
                && System.getProperty("sun.net.inetaddr.negative.ttl") == null) {
            Security.setProperty(UNKNOWN, SECONDS);
        }
    }
}
