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
 * The flags of a program, from the table {@code flags.txt} beside the class that reads them: those that something reads, those whose value changes nothing, and those of which only some values
 * are harmless. Others are refused with the reason.
 *
 * <p>
 * A line is {@code name | type | default | what is taken | description}, as {@link Flag} has it; one that begins with {@code "= "} is a heading. Flags under {@value #FORMER} are not in the
 * help.
 */
public final class FlagTable {
    private static final String FILE = "flags.txt";
    static final String FORMER = "Flags of earlier versions";
    private static final int TEXT_COLUMN = 58;
    /** User and password in a URL that has lost its flag. */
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
     * Reads the table beside a class.
     *
     * @param program what the help calls the program
     * @param purpose a sentence for the help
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

    /** What the program is called. */
    public String program() {
        return program;
    }

    /** All flags, in the order of the help. */
    public List<Flag> flags() {
        return List.copyOf(flags.values());
    }

    /**
     * Reads a command line, as Go's programs do: {@code --name=value}, {@code --name value}, and {@code --name} for a switch; one dash does as well.
     *
     * @throws InvalidFlagException for unknown flags, for those that lack their value, and for values that would have to change something that cannot be changed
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

    /** The flag of an argument, under whatever name; null: there is none. */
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

    /**
     * What the environment says, as flags that belong before those that were given: {@code PREFIX_NAME_IN_CAPITALS}. Empty variables say nothing.
     */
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

    /** The help: every flag with what it does, or why it does nothing. */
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
