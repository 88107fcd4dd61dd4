package io.myriad.api.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The generated table {@code gates.txt}, and the changes without a gate in {@code changes.txt}. */
final class GateTable {
    /**
     * A gate in one release.
     *
     * @param stage {@code Alpha}, {@code Beta}, {@code GA} or {@code Deprecated}
     * @param locked whether the default cannot be changed
     */
    record Gate(boolean byDefault, String stage, boolean locked) {}

    /** The releases in ascending order, such as {@code 1.35.12}. */
    static final List<String> RELEASES;
    /** For each gate, its state in each of the releases. */
    private static final Map<String, List<Optional<Gate>>> GATES = new TreeMap<>();
    /** For each change, the first minor version that has it. */
    private static final Map<String, Integer> CHANGES = new HashMap<>();

    static {
        List<List<String>> rows = rows("gates.txt");
        RELEASES = rows.getFirst().subList(1, rows.getFirst().size());
        for (List<String> row : rows.subList(1, rows.size())) {
            GATES.put(row.getFirst(), row.stream().skip(1).map(GateTable::parse).toList());
        }
        rows("changes.txt")
                .forEach(row -> CHANGES.put(row.getFirst(), Integer.valueOf(row.get(1).substring("1.".length()))));
    }

    private GateTable() {}

    static List<List<String>> rows(String table) {
        try (InputStream in = Objects.requireNonNull(GateTable.class.getResourceAsStream(table), table)) {
            Pattern separator = Pattern.compile(" | ", Pattern.LITERAL);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(separator.split(line))).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Gate> parse(String cell) {
        String[] words = cell.split(" ", -1);
        return cell.equals("-")
                ? Optional.empty()
                : Optional.of(new Gate(words[0].equals("true"), words[1], words.length > 2));
    }

    /** Returns the gates of all releases, sorted. */
    static Set<String> names() {
        return Collections.unmodifiableSet(GATES.keySet());
    }

    /** Returns a gate; empty if the release does not have it. */
    static Optional<Gate> find(String name, KubernetesVersion version) {
        List<Optional<Gate>> states = GATES.get(name);
        return states == null ? Optional.empty() : states.get(version.index());
    }

    /**
     * Whether a release has a feature by default. It is off before its gate appears, and keeps its last state after the
     * gate is removed.
     */
    static boolean isOnByDefault(String name, KubernetesVersion version) {
        Integer since = CHANGES.get(name);
        if (since != null) {
            return version.minor() >= since;
        }
        return Objects.requireNonNull(GATES.get(name), name).subList(0, version.index() + 1).reversed().stream()
                .flatMap(Optional::stream).findFirst().map(Gate::byDefault).orElse(false);
    }

    /** Whether the default of a gate differs between the releases. */
    static boolean differs(String name) {
        return KubernetesVersion.SUPPORTED.stream().map(version -> isOnByDefault(name, version)).distinct().count() > 1;
    }
}
