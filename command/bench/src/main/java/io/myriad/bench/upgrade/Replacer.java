package io.myriad.bench.upgrade;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

import io.myriad.bench.ClusterProcesses;
import io.myriad.local.cluster.ServiceKind;

/** A way of replacing the processes of a control plane. */
interface Replacer {
    /** Is told about each process, if the replacer knows them. */
    interface Observer {
        void replacing(ServiceKind kind, boolean leads) throws InterruptedException;

        /** Reports the time from the old process's exit until an outcome, such as {@code store-1 ready}. */
        void replaced(String outcome, Duration time);
    }

    /** Replaces all processes, and returns when the last one is ready. */
    void replaceAll(Observer observer) throws IOException, InterruptedException;

    /** Returns the store's Raft term, if it can be read. */
    default OptionalLong storeTerm() {
        return OptionalLong.empty();
    }

    /** Returns how often processes have exited by themselves, if that is known. */
    default OptionalLong crashes() throws IOException {
        return OptionalLong.empty();
    }

    /** Returns how many watches of all clients the API servers have ended with 410 Gone, if that is known. */
    default OptionalLong expiredWatches() {
        return OptionalLong.empty();
    }

    /** Returns the processes that run now; none if they are unknown. */
    default ClusterProcesses processes() {
        return new ClusterProcesses(List.of());
    }
}
