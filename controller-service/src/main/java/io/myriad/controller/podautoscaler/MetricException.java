package io.myriad.controller.podautoscaler;

/** Thrown if no replica count can be computed from a metric. The message matches upstream's. */
final class MetricException extends Exception {
    private static final long serialVersionUID = 1L;

    MetricException(String message) {
        super(message, null, false, false);
    }

    /** Returns a copy whose message is prefixed with the failed operation. */
    MetricException within(String attempt) {
        return new MetricException(attempt + ": " + getMessage());
    }
}
