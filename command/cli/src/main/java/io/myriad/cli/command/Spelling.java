package io.myriad.cli.command;

import java.util.Collection;
import java.util.Comparator;

/** Suggests corrections for mistyped words. */
public final class Spelling {
    /** Maximum edit distance: substitutions, deletions, insertions and transpositions. */
    private static final int MAX_SLIPS = 2;

    private Spelling() {}

    /**
     * Returns a suffix for an error message, such as {@code ; did you mean 'create'?}; empty if no known word is
     * similar.
     */
    public static String question(String typed, Collection<String> known) {
        return known.stream().filter(word -> isSimilar(typed, word))
                .min(Comparator.comparingInt(word -> slips(typed, word)))
                .map(word -> "; did you mean '" + word + "'?").orElse("");
    }

    private static boolean isSimilar(String typed, String word) {
        int slips = slips(typed, word);
        return slips <= MAX_SLIPS && slips * 2 < word.length() || typed.length() > 2 && word.startsWith(typed);
    }

    private static int slips(String typed, String word) {
        int[][] slips = new int[typed.length() + 1][word.length() + 1];
        for (int i = 0; i <= typed.length(); i++) {
            for (int j = 0; j <= word.length(); j++) {
                if (i == 0 || j == 0) {
                    slips[i][j] = i + j;
                    continue;
                }
                int replaced = slips[i - 1][j - 1] + (typed.charAt(i - 1) == word.charAt(j - 1) ? 0 : 1);
                slips[i][j] = Math.min(replaced, Math.min(slips[i - 1][j], slips[i][j - 1]) + 1);
                if (i > 1 && j > 1 && typed.charAt(i - 1) == word.charAt(j - 2)
                        && typed.charAt(i - 2) == word.charAt(j - 1)) {
                    slips[i][j] = Math.min(slips[i][j], slips[i - 2][j - 2] + 1);
                }
            }
        }
        return slips[typed.length()][word.length()];
    }
}
