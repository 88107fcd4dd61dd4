package io.myriad.api.apply;

/**
 * Thrown when a value does not match its schema, so that its ownership cannot be tracked. It has no stack trace,
 * because it becomes a response.
 */
final class UntypedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String path;
    private final String problem;

    UntypedException(String path, String problem) {
        super(path.isEmpty() ? problem : path + ": " + problem, null, false, false);
        this.path = path;
        this.problem = problem;
    }

    /** Returns this error with a parent element prepended to its path. */
    UntypedException below(PathElement element) {
        return new UntypedException(element.text() + path, problem);
    }
}
