package io.myriad.allinone;

import java.util.List;

/**
 * A service that this process can run.
 *
 * @param name its name in the arguments and in the log
 * @param dependencies the services that must start first, if the arguments include them
 */
record ServiceDefinition(String name, List<String> dependencies, Factory factory) {

    /** Creates instances of a service. */
    interface Factory {
        /**
         * Prepares an instance without sending requests to other services.
         *
         * @param arguments its flags, as for a process of its own
         */
        Instance create(List<String> arguments);
    }

    /** A prepared service. */
    interface Instance extends AutoCloseable {
        /**
         * Starts the service and returns when it runs. Closes it if the start fails.
         *
         * @param onClosed called when the running service is closed
         */
        void start(Runnable onClosed);

        /** Whether the running service has asked to be restarted. */
        default boolean isRestartRequested() {
            return false;
        }

        /** Waits until the management port is open; throws if it cannot be opened. */
        default void awaitManagement() {}

        @Override
        void close();
    }
}
