package io.myriad.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An indented code block of a page in {@code docs/}.
 *
 * @param section the heading of the second level above it
 * @param text its lines without the indentation
 */
public record DocExample(String section, String text) {
    private static final String INDENT = "    ";
    /** The first line of a configuration file names the file and the command that uses it. */
    private static final Pattern FILE = Pattern.compile("# (\\S+), for (\\./myriad .*)");

    /** A configuration file, and the command that creates a cluster with it. */
    public record File(String name, String command) {}

    /** All examples of a page, such as {@code scheduler.md}, in their order. */
    public static List<DocExample> of(String page) throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve("docs"))) {
            root = Objects.requireNonNull(root.getParent(), "docs/ is not above the working directory");
        }
        List<DocExample> examples = new ArrayList<>();
        String section = "";
        for (String paragraph : Files.readString(root.resolve("docs").resolve(page)).split("\n\n")) {
            if (paragraph.startsWith("## ")) {
                section = paragraph.strip();
            } else if (paragraph.startsWith(INDENT)) {
                examples.add(new DocExample(section, paragraph.indent(-INDENT.length())));
            }
        }
        return examples;
    }

    /** The configuration file that this example is, if it is one. */
    public Optional<File> file() {
        Matcher header = FILE.matcher(text);
        return header.lookingAt() ? Optional.of(new File(header.group(1), header.group(2))) : Optional.empty();
    }
}
