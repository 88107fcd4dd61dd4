package io.myriad.api.version;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The table {@code gates-without-effect.txt}: the gates that a service accepts, but that change nothing in Myriad. */
public final class GatesWithoutEffect {
    /** The flag of all services that sets gates, without dashes. */
    public static final String FLAG = "feature-gates";
    private static final Map<String, String> REASONS = new HashMap<>();

    static {
        String reason = "";
        for (List<String> row : GateTable.rows("gates-without-effect.txt")) {
            String line = row.getFirst();
            if (line.startsWith("[")) {
                reason = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty()) {
                REASONS.put(line, reason);
            }
        }
    }

    private GatesWithoutEffect() {}

    public static Set<String> names() {
        return Set.copyOf(REASONS.keySet());
    }

    /** Returns a warning for each of these gates that the values of {@code --feature-gates} name, valid or not. */
    public static List<String> warnings(List<String> flagValues) {
        return flagValues.stream().flatMap(value -> Stream.of(value.split(",")))
                .map(pair -> pair.replaceFirst("=.*", "").replaceFirst(".*:", "").strip()).distinct()
                .filter(REASONS::containsKey)
                .map(gate -> "the feature gate " + gate + " has no effect: " + REASONS.get(gate)).toList();
    }
}
