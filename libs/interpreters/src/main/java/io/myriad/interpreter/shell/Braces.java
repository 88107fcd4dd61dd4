package io.myriad.interpreter.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.syntax.Word;
import io.myriad.interpreter.shell.syntax.Word.Part;

/** Bash's brace expansion, for integer sequences and for lists without quotes or expansions. */
final class Braces {

    private static final Pattern SEQUENCE = Pattern
            .compile("(0|-?[1-9]\\d{0,8})\\.\\.(0|-?[1-9]\\d{0,8})(?:\\.\\.-?([1-9]\\d{0,8}))?");

    private Braces() {}

    static List<Word> expand(List<Word> words, Budget budget) {
        List<Word> expanded = new ArrayList<>(words.size());
        Deque<Word> pending = new ArrayDeque<>(words);
        while (!pending.isEmpty()) {
            Word word = pending.removeFirst();
            List<Word> alternatives = expandFirst(word, budget);
            if (alternatives.isEmpty()) {
                expanded.add(word);
            }
            alternatives.reversed().forEach(pending::addFirst);
        }
        return expanded;
    }

    /** Returns the words for the first brace expression of a word, or none if it has none. */
    private static List<Word> expandFirst(Word word, Budget budget) {
        List<Word> words = new ArrayList<>();
        for (int i = 0; i < word.parts().size() && words.isEmpty(); i++) {
            if (word.parts().get(i) instanceof Part.Text part && !part.quoted()) {
                for (String text : expandFirst(part.text(), budget)) {
                    budget.allocate(word.parts().size() * 8L);
                    List<Part> parts = new ArrayList<>(word.parts());
                    parts.set(i, new Part.Text(text, false));
                    words.add(new Word(parts));
                }
            }
        }
        return words;
    }

    private static List<String> expandFirst(String text, Budget budget) {
        List<String> texts = new ArrayList<>();
        for (int open = text.indexOf('{'); open >= 0 && texts.isEmpty(); open = text.indexOf('{', open + 1)) {
            budget.spend(text.length() - open);
            List<String> items = new ArrayList<>();
            int close = split(text, open, items);
            for (String item : close < 0
                    ? List.<String>of()
                    : items.size() > 1 ? items : sequence(items.getFirst(), budget)) {
                budget.allocate(text.length());
                texts.add(text.substring(0, open) + item + text.substring(close + 1));
            }
        }
        return texts;
    }

    /** Collects the comma-separated items after an opening brace. Returns the index of the closing brace, or -1. */
    private static int split(String text, int open, List<String> items) {
        int depth = 0;
        int start = open + 1;
        for (int i = start; i < text.length(); i++) {
            char c = text.charAt(i);
            if (depth == 0 && (c == ',' || c == '}')) {
                items.add(text.substring(start, i));
                start = i + 1;
            }
            depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            if (depth < 0) {
                return i;
            }
        }
        return -1;
    }

    private static List<String> sequence(String text, Budget budget) {
        Matcher sequence = SEQUENCE.matcher(text);
        List<String> numbers = new ArrayList<>();
        if (sequence.matches()) {
            long first = Long.parseLong(sequence.group(1));
            long last = Long.parseLong(sequence.group(2));
            long step = sequence.group(3) == null ? 1 : Long.parseLong(sequence.group(3));
            for (long distance = 0; distance <= Math.abs(last - first); distance += step) {
                budget.allocate(text.length());
                numbers.add(Long.toString(first <= last ? first + distance : first - distance));
            }
        }
        return numbers;
    }
}
