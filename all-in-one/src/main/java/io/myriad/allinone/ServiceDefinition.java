package io.myriad.allinone;

import java.util.List;

/**
 * A service that this process can run.
 *
 * @param name its name in the arguments and in the log
 * @param dependencies the services that must have started before it is started, where they are asked for at all
 * @param factory how it is made
 */
record ServiceDefinition(String name, List<String> dependencies, Factory factory) {

    /** Makes a service. */
    interface Factory {
        /**
         * Makes it ready to start, without asking any other service for anything.
         *
         * @param arguments its flags, as for a process of its own
         */
        Instance create(List<String> arguments);
    }

    /** A service that has been made. */
    interface Instance extends AutoCloseable {
        /**
         * Starts it and returns when it runs; it is closed if that fails.
         *
         * @param onClosed called when it has run and has been closed
         */
        void start(Runnable onClosed);

        /** Waits until the management port is open; throws if it cannot be opened. */
        default void awaitManagement() {}

        @Override
        void close();
    }
}
