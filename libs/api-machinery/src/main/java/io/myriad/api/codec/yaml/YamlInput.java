package io.myriad.api.codec.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The input of SnakeYAML's scanner, decoded at once. The library's reader copies all of the current token for each
 * 1,024 characters that it reads, which is quadratic in the length of a scalar. Positions count UTF-16 units.
 */
final class YamlInput extends StreamReader {
    private static final int[] NO_SNIPPET = {};
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final String text;
    private int index;
    private int documentStart;
    private int line;
    private int column;

    YamlInput(byte[] yaml) {
        super("");
        try (Reader decoder = new UnicodeReader(new ByteArrayInputStream(yaml))) {
            text = decoder.readAllAsString();
        } catch (IOException e) {
            throw new YAMLException(e);
        }
        if (!isPrintable(text)) {
            throw new YAMLException("special characters are not allowed");
        }
    }

    @Override
    public Mark getMark() { return new Mark("", index, line, column, NO_SNIPPET, 0); }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && index < text.length(); i++) {
            char c = text.charAt(index++);
            if (c == '\n' || c == '\u0085' || c == '\u2028' || c == '\u2029' || c == '\r' && peek() != '\n') {
                line++;
                column = 0;
            } else if (c != BYTE_ORDER_MARK) {
                column++;
            }
        }
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int offset) {
        return offset < text.length() - index ? text.charAt(index + offset) : 0;
    }

    @Override
    public String prefix(int length) {
        return text.substring(index, index + Math.min(length, text.length() - index));
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        index += prefix.length();
        column += prefix.length();
        return prefix;
    }

    @Override
    public int getColumn() { return column; }

    @Override
    public int getDocumentIndex() { return index - documentStart; }

    @Override
    public void resetDocumentIndex() {
        documentStart = index;
    }

    @Override
    public int getIndex() { return index; }

    @Override
    public int getLine() { return line; }
}
