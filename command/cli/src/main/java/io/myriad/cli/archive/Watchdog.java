package io.myriad.cli.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;

/** A process that deletes a temporary file or directory if this process is killed before it has closed the watchdog. */
final class Watchdog implements AutoCloseable {
    /** Reading fails when the other end of the pipe is closed without a line. */
    private static final String SCRIPT = "trap '' INT HUP TERM; read -r _ || rm -rf -- \"$0\"";

    private final Process process;

    Watchdog(Path temporary) throws IOException {
        process = new ProcessBuilder("/bin/sh", "-c", SCRIPT, temporary.toAbsolutePath().toString())
                .redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start();
    }

    @Override
    public void close() {
        try (OutputStream pipe = process.getOutputStream()) {
            pipe.write('\n');
        } catch (IOException e) {
            // The watchdog has already ended.
        }
    }
}
