package io.myriad.hollow.model;

/** The state of a container: waiting, running or terminated. Times are epoch milliseconds. */
public sealed interface ContainerState {
    /** The reason of the states of containers that a RestartAllContainers rule has removed. */
    String RESTARTING_ALL = "RestartingAllContainers";
    /** The state of a new container in a pod without init containers. */
    Waiting CREATING = new Waiting("ContainerCreating", "");
    /** The state of a new container in a pod with init containers. */
    Waiting INITIALIZING = new Waiting("PodInitializing", "");

    /** The container is waiting to start or restart. */
    record Waiting(String reason, String message) implements ContainerState {}

    /** The container is running. */
    record Running(long started) implements ContainerState {}

    /**
     * The container has terminated. The times are 0 if the kubelet knows of no such run.
     *
     * @param restarts its restart count at that time
     */
    record Terminated(int exitCode, String reason, String message, int restarts, long started, long finished)
            implements
                ContainerState {}
}
