package io.myriad.api.codec.output;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;

/** Indents compact JSON by two spaces, as Go does: empty objects and arrays stay on one line. */
public final class PrettyJson implements ConvertingSink {
    private final ByteSink sink;
    /** The target sink if it is a byte array; otherwise a buffer that is flushed to it after each call. */
    private final ByteArraySink out;
    private int depth;
    private boolean inString;
    private boolean escaped;
    /** Whether the last byte opened an object or array, which may turn out to be empty. */
    private boolean opened;

    public PrettyJson(ByteSink sink) {
        this.sink = sink;
        this.out = sink instanceof ByteArraySink array ? array : new ByteArraySink(1024);
    }

    /** Returns an indented copy of compact JSON. */
    public static byte[] indent(byte[] json) {
        ByteArraySink out = new ByteArraySink(json.length + json.length / 2);
        new PrettyJson(out).write(json, 0, json.length);
        return out.toByteArray();
    }

    @Override
    public ByteSink elements(boolean first, ByteSink to) {
        PrettyJson elements = new PrettyJson(to);
        elements.depth = first ? elementDepth() - 1 : elementDepth();
        elements.opened = first;
        return elements;
    }

    @Override
    public void writeElements(byte[] bytes, int offset, int length) {
        depth = elementDepth();
        opened = false;
        sink.write(bytes, offset, length);
    }

    @Override
    public void finish() {}

    private int elementDepth() {
        return opened ? depth + 1 : depth;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int end = offset + length;
        for (int at = offset; at < end;) {
            if (inString) {
                int from = at;
                while (at < end && inString) {
                    byte b = bytes[at++];
                    inString = escaped || b != '"';
                    escaped = !escaped && b == '\\';
                }
                out.write(bytes, from, at - from);
            } else {
                indent(bytes[at++]);
            }
        }
        pass();
    }

    @Override
    public void write(int b) {
        write(new byte[]{(byte) b}, 0, 1);
    }

    private void pass() {
        if (out != sink) {
            sink.write(out.array(), 0, out.size());
            out.size(0);
        }
    }

    private void indent(int b) {
        if (opened && b != '}' && b != ']') {
            newLine(++depth);
        }
        switch (b) {
            case '"' -> {
                inString = true;
                out.write(b);
            }
            case '}', ']' -> {
                if (!opened) {
                    newLine(--depth);
                }
                out.write(b);
            }
            case ',' -> {
                out.write(b);
                newLine(depth);
            }
            case ':' -> {
                out.write(b);
                out.write(' ');
            }
            case '\n' -> {}
            default -> out.write(b);
        }
        opened = b == '{' || b == '[';
    }

    private void newLine(int indentation) {
        out.write('\n');
        for (int i = 0; i < indentation; i++) {
            out.write(' ');
            out.write(' ');
        }
    }
}
