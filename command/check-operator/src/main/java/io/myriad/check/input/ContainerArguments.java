package io.myriad.check.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.terminal.UserError;

/** Finds the arguments that the operator's container passes to its program. */
public final class ContainerArguments {
    /** Programs whose first operand is another program. */
    private static final Pattern WRAPPER = Pattern.compile("env|tini(-static)?|dumb-init|catatonit");
    /** Programs whose first operand is a script, module, archive or class. */
    private static final Pattern INTERPRETER = Pattern
            .compile("python[\\d.]*|java|node(js)?|ruby|perl|dotnet|(ba|da|a)?sh");
    /** The options of interpreters whose value is the next word. */
    private static final Pattern TAKES_VALUE = Pattern
            .compile("-(cp|classpath|p|X|W|r)|--(class-path|module-path|add-(opens|exports|modules)|require|import)");
    private static final Pattern SHELL_SCRIPT = Pattern.compile("(^|[ /])(ba|da|a)?sh( \\S+)*? -[a-z]*c[a-z]* ");
    private static final Pattern FLAG = Pattern.compile("--?[A-Za-z].*", Pattern.DOTALL);
    private static final Pattern SCRIPT = Pattern.compile("[^-].*\\.(py|[cm]?js|ts|rb|sh|jar)");

    private ContainerArguments() {}

    /**
     * Returns the words to append to the user's command, not yet expanded. They lack the container's program, and the
     * flags, subcommands and scripts that the user's command has.
     */
    public static List<String> missingFrom(List<String> command, JsonNode container) {
        Set<String> given = command.stream().skip(programLength(command)).map(ContainerArguments::identity)
                .collect(Collectors.toSet());
        List<String> words = of(container, command.getFirst()).stream()
                .dropWhile(word -> !isFlag(word) && given.contains(identity(word))).toList();
        List<String> missing = new ArrayList<>();
        boolean awaitsValue = false;
        for (String word : words) {
            boolean named = isFlag(word) || SCRIPT.matcher(word).matches();
            boolean replaced = named ? given.contains(identity(word)) : awaitsValue;
            awaitsValue = replaced && isFlag(word) && !word.contains("=");
            if (!replaced) {
                missing.add(word);
            }
        }
        return missing;
    }

    private static List<String> of(JsonNode container, String localProgram) {
        if (container.isMissingNode()) {
            throw new UserError("--deployment-args: the manifests have no Deployment or StatefulSet with the operator's"
                    + " ServiceAccount; add it, or remove the flag");
        }
        List<String> words = Stream.of("command", "args").flatMap(field -> container.path(field).valueStream())
                .map(word -> word.stringValue("")).toList();
        if (words.isEmpty() || (container.path("command").isEmpty() && !isProgram(words.getFirst(), localProgram))) {
            return words;
        }
        int length = programLength(words);
        if (SHELL_SCRIPT.matcher(String.join(" ", words.subList(0, length - 1)) + " ").find()) {
            throw new UserError("--deployment-args: the operator's container runs a shell script, whose arguments are"
                    + " unknown; remove the flag, and append them to the operator's command");
        }
        return words.subList(length, words.size());
    }

    /** An image without an entrypoint takes its program from the arguments. */
    private static boolean isProgram(String argument, String localProgram) {
        String name = identity(argument);
        return WRAPPER.matcher(name).matches() || INTERPRETER.matcher(name).matches()
                || (argument.contains("/") && name.equals(identity(localProgram)));
    }

    /** Returns the number of words that name the program, such as three in {@code python -u main.py --verbose}. */
    private static int programLength(List<String> words) {
        int index = 0;
        while (index < words.size() && WRAPPER.matcher(identity(words.get(index))).matches()) {
            index = operandAfter(words, index);
        }
        if (index < words.size() && INTERPRETER.matcher(identity(words.get(index))).matches()) {
            index = operandAfter(words, index);
        }
        return Math.min(words.size(), index + 1);
    }

    private static int operandAfter(List<String> words, int program) {
        int index = program + 1;
        while (index < words.size() && words.get(index).matches("-.*|\\w+=\\S*")) {
            index += TAKES_VALUE.matcher(words.get(index)).matches() ? 2 : 1;
        }
        return index;
    }

    private static boolean isFlag(String word) {
        return FLAG.matcher(word).matches();
    }

    /** Returns a flag's name with one dash, since Go accepts one or two, or a path's last element. */
    private static String identity(String word) {
        return isFlag(word)
                ? word.split("=", 2)[0].replaceFirst("^--", "-")
                : word.substring(word.lastIndexOf('/') + 1);
    }
}
