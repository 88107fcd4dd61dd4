package io.myriad.interpreter.shell.tool;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.ShellException;

/** The single-letter options and the operands of a program, parsed as by getopt. */
public record Options(Map<Character, String> values, List<String> operands) {
    /** @param letters the supported options; a colon follows each that takes a value */
    static Options parse(Invocation invocation, List<String> words, String letters) throws ShellException {
        Options options = new Options(new HashMap<>(), new ArrayList<>());
        int next = 0;
        while (next < words.size()) {
            String word = words.get(next++);
            if (word.equals("--")) {
                options.operands.addAll(words.subList(next, words.size()));
                break;
            }
            if (word.length() < 2 || word.charAt(0) != '-') {
                options.operands.add(word);
                continue;
            }
            for (int i = 1; i < word.length(); i++) {
                char letter = word.charAt(i);
                if (letter == ':' || letters.indexOf(letter) < 0) {
                    throw invocation.unknown(word);
                }
                if (letters.contains(letter + ":")) {
                    if (i + 1 == word.length() && next == words.size()) {
                        throw new ShellException("option requires an argument -- '" + letter + "'");
                    }
                    options.values.put(letter, i + 1 < word.length() ? word.substring(i + 1) : words.get(next++));
                    break;
                }
                options.values.put(letter, "");
            }
        }
        return options;
    }

    public static Options parse(Invocation invocation, String letters) throws ShellException {
        return parse(invocation, invocation.arguments(), letters);
    }

    public boolean has(char letter) {
        return values.containsKey(letter);
    }

    String get(char letter, String fallback) {
        return values.getOrDefault(letter, fallback);
    }
}
