package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.process.ProgramTime;

/**
 * The clock and streams of a container's own command, which an attached client supplies with input. The command is run
 * from its beginning, but its sleeps and its output up to the first read are already in the past, and are skipped. Not
 * thread-safe.
 */
final class AttachedCommand implements ProgramTime {
    private static final int PROMPT_BYTES_MAX = 4 << 10;

    /** Thrown when the client's input ends but the container's stdin stays open. */
    static final class DetachedException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final ProgramTime time;
    private final SessionLog log;
    private final boolean stdinOnce;
    /** The unterminated line before the first read. */
    private final ByteArrayOutputStream prompt = new ByteArrayOutputStream();
    private boolean reading;
    private boolean clientGone;

    /** @param stdinOnce whether the end of the client's input closes the container's stdin */
    AttachedCommand(ProgramTime time, SessionLog log, boolean stdinOnce) {
        this.time = time;
        this.log = log;
        this.stdinOnce = stdinOnce;
    }

    @Override
    public Instant instant() {
        return time.instant();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        if (reading) {
            time.sleep(duration);
        }
    }

    /** @param screen receives the prompt when the command first reads */
    InputStream input(InputStream client, OutputStream screen) {
        return new ChunkedInputStream() {
            private final byte[] buffer = new byte[PROMPT_BYTES_MAX];

            @Override
            byte @Nullable [] next() throws IOException {
                if (!reading) {
                    reading = true;
                    send(screen, prompt.toByteArray(), 0, prompt.size());
                }
                int length = client.read(buffer);
                if (length < 0 && !stdinOnce) {
                    throw new DetachedException();
                }
                return length < 0 ? null : Arrays.copyOf(buffer, length);
            }
        };
    }

    /** Returns a stream that writes to the log, and to the client for as long as it is connected. */
    OutputStream output(OutputStream client) {
        return new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[]{(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                if (reading) {
                    log.write(time.instant(), bytes, offset, length);
                    send(client, bytes, offset, length);
                    return;
                }
                for (int i = offset; i < offset + length; i++) {
                    if (bytes[i] == '\n' || prompt.size() == PROMPT_BYTES_MAX) {
                        prompt.reset();
                    } else {
                        prompt.write(bytes[i]);
                    }
                }
            }
        };
    }

    private void send(OutputStream client, byte[] bytes, int offset, int length) {
        try {
            if (!clientGone) {
                client.write(bytes, offset, length);
            }
        } catch (IOException e) {
            clientGone = true; // the command goes on without it
        }
    }
}
