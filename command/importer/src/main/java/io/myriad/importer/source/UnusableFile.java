package io.myriad.importer.source;

import java.io.IOException;

import io.myriad.files.FileErrors;

/** A file cannot be read to its end. The message has the place and the problem, and never quotes the content. */
final class UnusableFile extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnusableFile(String place, String problem) {
        super(place + ": " + problem);
    }

    UnusableFile(String place, IOException cause) {
        super(place + ": cannot be read (" + FileErrors.describe(cause) + ")", cause);
    }
}
