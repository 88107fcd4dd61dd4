package io.myriad.apiserver.audit;

import java.io.IOException;
import java.util.List;

/** Writes or forwards audit events. */
interface AuditSink extends AutoCloseable {
    /**
     * Writes events, each encoded as a JSON object.
     *
     * @throws IOException if the events were lost
     */
    void write(List<byte[]> events) throws IOException;

    /** Flushes buffered events and closes the sink. */
    @Override
    void close();
}
