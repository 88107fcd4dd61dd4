package io.myriad.system.faults;

import java.util.List;
import java.util.Map;

/**
 * An entry of a history. Times are nanoseconds of the {@link LoadClock}. A key is the resource and name of an object.
 * Each object has a number, which begins at 1 and which each update increments. No client deletes such an object.
 */
sealed interface Event {
    /** Returns when it was recorded. */
    long time();

    /** The number in an object, and its resourceVersion. */
    record Value(long number, long version) {
        @Override
        public String toString() {
            return number + "@" + version;
        }
    }

    /** An acknowledged creation, or update of the version before. */
    record Write(long began, long time, Instance server, String key, Value value) implements Event {}

    /** A successful list, or a get that has found its object or 404. The scope is a key, or a resource and a slash. */
    record Read(long began, long time, Instance server, String scope, Map<String, Value> found) implements Event {
        boolean covers(String key) {
            return scope.endsWith("/") ? key.startsWith(scope) : key.equals(scope);
        }
    }

    /** The addresses and ports in one list, each with the objects that have it. */
    record Allocations(long time, Instance server, Map<String, List<String>> holders) implements Event {}

    /** A server has accepted a watch from a version, at which its client knows these objects. */
    record WatchOpened(long time, Instance server, long version, Map<String, Value> known) implements Event {}

    /** An event of the server's watch. */
    record Delivery(long time, Instance server, String key, Value value, boolean deleted) implements Event {}

    /** The client knows that the server's watch has ended. */
    record WatchEnded(long time, Instance server) implements Event {}

    /** A process stops or continues. A paused server cannot end its watches. */
    record Paused(long time, Instance instance, boolean paused) implements Event {}

    /** From now until the next {@link Reset} begins, most members lack their data. */
    record QuorumLost(long time) implements Event {}

    /**
     * The operator has set the data back. Operations that overlap it have no defined result.
     *
     * @param kept the revision up to which all writes remain
     * @param exact whether all later writes are gone, as after a restore; a surviving member may have some of them
     */
    record Reset(long began, long time, long kept, boolean exact) implements Event {}

    /** A step of the schedule, or a failed request. */
    record Note(long time, String text) implements Event {}
}
