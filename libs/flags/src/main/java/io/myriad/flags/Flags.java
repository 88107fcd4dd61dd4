package io.myriad.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.myriad.files.UrlPasswords;

/** The flags that were set for a service, with the table's defaults for the others. */
public final class Flags {
    private final Map<String, Flag> table;
    private final Map<String, List<String>> given;

    Flags(Map<String, Flag> table, Map<String, List<String>> given) {
        this.table = table;
        this.given = given;
    }

    /** Returns the values that were set explicitly, by flag name without dashes. */
    public Map<String, List<String>> given() {
        return Map.copyOf(given);
    }

    /** Whether a flag such as {@code --data-dir} was set explicitly. */
    public boolean isGiven(String name) {
        if (!table.containsKey(name.substring(2))) {
            throw new IllegalStateException(name + " is not in the table");
        }
        return given.containsKey(name.substring(2));
    }

    /**
     * Returns the effective value of each flag that has an effect, by name without dashes. The Java type follows from
     * the flag's type: {@code Boolean}, {@code Long}, {@code Double}, {@code Duration}, {@code List} or {@code String}.
     *
     * @throws InvalidFlagException if a value is not of its flag's type
     */
    public Map<String, Object> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        table.values().stream().filter(Flag::isUsed)
                .forEach(flag -> values.put(flag.name(), flag.parse(given.get(flag.name()))));
        return values;
    }

    /** Returns the values of all flags by name, formatted as {@code /flagz} of upstream's components shows them. */
    public Map<String, String> shown() {
        Map<String, String> shown = new TreeMap<>();
        for (Flag flag : table.values()) {
            if (flag.target().equals(flag.name()) && !flag.isFormer()) {
                shown.put(flag.name(),
                        UrlPasswords.mask(flag.shown(given.getOrDefault(flag.name(), List.of(flag.byDefault())))));
            }
        }
        return shown;
    }
}
