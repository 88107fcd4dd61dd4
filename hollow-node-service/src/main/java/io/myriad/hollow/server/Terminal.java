package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * A TTY line discipline: echoes the input and passes it to the program line by line. Backspace edits the line, Ctrl-C
 * discards it, and Ctrl-D ends the input.
 */
final class Terminal extends ChunkedInputStream {
    private static final int LINE_BYTES_MAX = 4 << 10;
    private static final int INTERRUPT = 3;
    private static final int END_OF_INPUT = 4;
    private static final int ESCAPE = 27;

    private final InputStream keys;
    private final OutputStream screen;

    /**
     * @param keys the client's keystrokes
     * @param screen receives the echo and the program's output
     */
    Terminal(InputStream keys, OutputStream screen) {
        this.keys = keys;
        this.screen = screen;
    }

    /** Returns the program's output stream, which translates LF to CRLF. */
    OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[]{(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                screen.write(new String(bytes, offset, length, StandardCharsets.ISO_8859_1).replace("\n", "\r\n")
                        .getBytes(StandardCharsets.ISO_8859_1));
            }
        };
    }

    private void show(String text) throws IOException {
        screen.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    byte @Nullable [] next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            int key = keys.read();
            switch (key) {
                case -1 -> {
                    return line.size() == 0 ? null : line.toByteArray();
                }
                case END_OF_INPUT -> {
                    if (line.size() == 0) {
                        return null;
                    }
                }
                case '\r', '\n' -> {
                    show("\r\n");
                    line.write('\n');
                    return line.toByteArray();
                }
                case INTERRUPT -> {
                    show("^C\r\n");
                    return new byte[]{'\n'};
                }
                case '\b', 127 -> erase(line);
                case ESCAPE -> skipSequence();
                default -> {
                    if (line.size() < LINE_BYTES_MAX && (key >= ' ' || key == '\t')) {
                        line.write(key);
                        screen.write(key);
                    }
                }
            }
        }
    }

    private void erase(ByteArrayOutputStream line) throws IOException {
        byte[] typed = line.toByteArray();
        int end = typed.length;
        while (end > 0 && (typed[--end] & 0xc0) == 0x80) {
            // erase all bytes of a UTF-8 character
        }
        if (typed.length > 0) {
            line.reset();
            line.write(typed, 0, end);
            show("\b \b");
        }
    }

    /** Skips an escape sequence, such as that of an arrow key: ESC [ ... letter. */
    private void skipSequence() throws IOException {
        int key = keys.read();
        if (key == '[' || key == 'O') {
            do {
                key = keys.read();
            } while (key >= 0 && !Character.isLetter(key) && key != '~');
        }
    }
}
