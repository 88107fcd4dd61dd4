package io.myriad.flags;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The flags of a program, from a table {@code flags.txt}. Some flags have an effect, some are ignored, and some accept
 * only the values that describe the program's fixed behavior; other values are rejected with the reason.
 *
 * <p>A row is {@code name | type | default | accepted values | description}; see {@link Flag}. A line that begins with
 * {@code "= "} is a heading. The help omits the flags under {@value #FORMER}.
 */
public final class FlagTable {
    private static final String FILE = "flags.txt";
    static final String FORMER = "Flags of earlier versions";
    private static final int TEXT_COLUMN = 58;
    /** Matches the credentials in a URL that was passed as a stray argument, so that errors can mask them. */
    private static final Pattern USER_INFO = Pattern.compile("://\\S*@");

    private final String program;
    private final String purpose;
    private final Map<String, Flag> flags;

    private FlagTable(String program, String purpose, Map<String, Flag> flags) {
        this.program = program;
        this.purpose = purpose;
        this.flags = flags;
    }

    /**
     * Reads the table in the package of a class.
     *
     * @param program the program's name in the help and in errors
     * @param purpose the first sentence of the help
     */
    public static FlagTable of(Class<?> reader, String program, String purpose) {
        try (InputStream in = reader.getResourceAsStream(FILE)) {
            if (in == null) {
                throw new IllegalStateException(FILE + " is missing beside " + reader.getName());
            }
            return new FlagTable(program, purpose, read(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Map<String, Flag> read(String table) {
        Map<String, Flag> flags = new LinkedHashMap<>();
        String section = "";
        for (String line : table.lines().toList()) {
            if (line.startsWith("= ")) {
                section = line.substring(2);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] columns = line.split(" *\\| *", 5);
                flags.put(columns[0], new Flag(section, columns[0], columns[1], columns[2], columns[3], columns[4]));
            }
        }
        return flags;
    }

    public String program() {
        return program;
    }

    /** All flags, in the order of the help. */
    public List<Flag> flags() {
        return List.copyOf(flags.values());
    }

    /**
     * Parses a command line as Go's programs do: {@code --name=value}, {@code --name value}, and {@code --name} for a
     * boolean; one dash works too.
     *
     * @throws InvalidFlagException for unknown flags, missing values and unsupported values
     */
    public Flags parse(String... arguments) {
        Map<String, List<String>> given = new HashMap<>();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            int equals = argument.indexOf('=');
            String written = equals < 0 ? argument : argument.substring(0, equals);
            String value = equals < 0 ? null : argument.substring(equals + 1);
            Flag flag = find(written);
            if (flag == null && written.matches("-[a-z][0-9]+")) {
                flag = find(written.substring(0, 2));
                value = written.substring(2);
            }
            if (flag == null) {
                throw new InvalidFlagException((written.startsWith("-") ? "unknown flag: " : "unexpected argument: ")
                        + USER_INFO.matcher(written).replaceAll("://***@"));
            }
            boolean next = i + 1 < arguments.length
                    && (!flag.isSwitch() || FlagValues.parseBoolean(arguments[i + 1]) != null);
            if (value == null && !next && !flag.isSwitch()) {
                throw new InvalidFlagException("flag needs an argument: --" + flag.name());
            }
            put(given, flag, value != null ? value : next ? arguments[++i] : "true");
        }
        return new Flags(flags, given);
    }

    /**
     * Creates flags from values by name without dashes.
     *
     * @throws InvalidFlagException for unsupported values
     */
    public Flags with(Map<String, List<String>> values) {
        Map<String, List<String>> given = new HashMap<>();
        values.forEach((name, list) -> {
            Flag flag = Objects.requireNonNull(find("--" + name), name);
            list.forEach(value -> put(given, flag, value));
        });
        return new Flags(flags, given);
    }

    /** Returns the flag that an argument names, resolving aliases; null if there is none. */
    private @Nullable Flag find(String written) {
        int dashes = written.startsWith("--") ? 2 : 1;
        Flag flag = written.startsWith("-") ? flags.get(written.substring(dashes).replace('_', '-')) : null;
        return flag == null ? null : flags.get(flag.target());
    }

    private static void put(Map<String, List<String>> given, Flag flag, String value) {
        if (!flag.isUsed() && !flag.isHarmless(value)) {
            throw new InvalidFlagException(
                    "--" + flag.name() + "=" + value + " is not supported: " + flag.text());
        }
        List<String> values = given.computeIfAbsent(flag.name(), absent -> new ArrayList<>());
        if (!flag.isList()) {
            values.clear();
        }
        values.add(value);
    }

    /** Converts the variables {@code PREFIX_NAME_IN_CAPITALS} to arguments. Empty variables are ignored. */
    public List<String> variables(String prefix, Map<String, String> environment) {
        List<String> arguments = new ArrayList<>();
        for (String name : flags.keySet()) {
            String value = environment.getOrDefault(prefix + name.replace('-', '_').toUpperCase(Locale.ROOT), "");
            if (!value.isEmpty()) {
                arguments.add("--" + name + "=" + value);
            }
        }
        return arguments;
    }

    /** Returns the output of {@code --help}. */
    public String usage() {
        StringBuilder help = new StringBuilder(purpose).append("\n\nUsage:\n  ").append(program).append(" [flags]\n");
        String section = "";
        for (Flag flag : flags.values()) {
            if (flag.isFormer()) {
                continue;
            }
            if (!flag.section().equals(section)) {
                section = flag.section();
                help.append('\n').append(section).append(":\n\n");
            }
            String head = flag.usage();
            help.append(head).repeat(' ', Math.max(2, TEXT_COLUMN - head.length())).append(flag.effect()).append('\n');
        }
        return help.toString();
    }
}
