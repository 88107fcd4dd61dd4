package io.myriad.hollow.shell;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

import io.myriad.hollow.program.Budget;

/** An in-memory output stream, charged to the budget until it is closed. */
final class Buffer extends OutputStream {
    private final Budget budget;
    private final Budget.Holding memory;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Buffer(Budget budget) {
        this.budget = budget;
        this.memory = budget.hold();
    }

    @Override
    public void write(int b) {
        charge(1);
        bytes.write(b);
    }

    @Override
    public void write(byte[] written, int offset, int length) {
        charge(length);
        bytes.write(written, offset, length);
    }

    private void charge(int length) {
        budget.spend(length);
        memory.add(2L * length); // the array grows by doubling
    }

    @Override
    public void close() {
        memory.close();
    }

    int size() {
        return bytes.size();
    }

    /** Appends the next line without its terminator. Returns false if the input ends before a newline. */
    boolean readLine(InputStream in) throws IOException {
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == '\n') {
                budget.spend(1);
                return true;
            }
            write(next);
        }
        return false;
    }

    /** Writes the buffered bytes to a stream, and empties the buffer. */
    void drainTo(OutputStream out) throws IOException {
        bytes.writeTo(out);
        bytes.reset();
        memory.close();
    }

    byte[] content() {
        budget.occupy(bytes.size());
        return bytes.toByteArray();
    }

    String text() {
        budget.occupy(Budget.bytes(bytes.size()));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns a stream that reads the buffered bytes. */
    InputStream input() {
        return new ByteArrayInputStream(content());
    }
}
