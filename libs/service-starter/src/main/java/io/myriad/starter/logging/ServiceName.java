package io.myriad.starter.logging;

import java.util.Map;

/**
 * Determines the service that a log event belongs to: by the logger's package, or else by the service that started the
 * thread.
 */
public final class ServiceName {
    private static final String NONE = "-";
    private static final Map<String, String> BY_PACKAGE = Map.of("store", "store", "apiserver", "apiserver",
            "controller",
            "controller", "scheduler", "scheduler", "hollow", "hollow-nodes");
    private static final String ROOT_PACKAGE = "io.myriad.";
    /** Inherited by the threads that a service starts, platform and virtual ones alike. */
    private static final InheritableThreadLocal<String> OF_THREAD = new InheritableThreadLocal<>();

    private ServiceName() {}

    /** Assigns this thread, and the threads that it starts, to a service. */
    public static void set(String name) {
        OF_THREAD.set(name);
    }

    /** The service that this thread belongs to. */
    public static String current() {
        String name = OF_THREAD.get();
        return name == null ? NONE : name;
    }

    /** The service that a logger's line belongs to, written by the current thread. */
    static String of(String logger) {
        if (logger.startsWith(ROOT_PACKAGE)) {
            int end = logger.indexOf('.', ROOT_PACKAGE.length());
            String name = end < 0 ? null : BY_PACKAGE.get(logger.substring(ROOT_PACKAGE.length(), end));
            if (name != null) {
                return name;
            }
        }
        return current();
    }
}
