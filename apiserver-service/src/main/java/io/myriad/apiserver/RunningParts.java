package io.myriad.apiserver;

import java.util.ArrayList;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Components that are closed in reverse order. A failure to close one does not prevent closing the others. */
final class RunningParts implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RunningParts.class);

    private final List<AutoCloseable> parts = new ArrayList<>();

    /** Adds a part and returns it. */
    <T extends AutoCloseable> T add(T part) {
        parts.addFirst(part);
        return part;
    }

    @Override
    public void close() {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                log.warn("Error during shutdown: {}", e.toString());
            }
        }
    }
}
