package io.myriad.interpreter.shell.process;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

import io.myriad.interpreter.limit.Budget;

/** An in-memory output stream, charged to the budget until it is closed. */
public final class Buffer extends OutputStream {
    private final Budget budget;
    private final Budget.Holding memory;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    public Buffer(Budget budget) {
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

    public int size() {
        return bytes.size();
    }

    /** Appends the next line without its terminator. Returns false if the input ends before a newline. */
    public boolean readLine(InputStream in) throws IOException {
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
    public void drainTo(OutputStream out) throws IOException {
        bytes.writeTo(out);
        bytes.reset();
        memory.close();
    }

    public byte[] content() {
        budget.occupy(bytes.size());
        return bytes.toByteArray();
    }

    public String text() {
        budget.occupy(Budget.bytes(bytes.size()));
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns a stream that reads the buffered bytes. */
    public InputStream input() {
        return new ByteArrayInputStream(content());
    }
}
