package io.myriad.api.selector;

import java.util.HashSet;
import java.util.Set;

/**
 * Updates sets that mostly have one element, which then take far less memory than a {@link HashSet}. A set
 * starts as {@code Set.of()}, and is replaced by the result of each update.
 */
final class CompactSets {
    private CompactSets() {}

    static <T> Set<T> with(Set<T> set, T element) {
        if (set.isEmpty()) {
            return Set.of(element);
        }
        Set<T> grown = set instanceof HashSet ? set : new HashSet<>(set);
        grown.add(element);
        return grown;
    }

    static <T> Set<T> without(Set<T> set, T element) {
        if (set.size() == 1) {
            return set.contains(element) ? Set.of() : set;
        }
        if (set instanceof HashSet) {
            set.remove(element);
        }
        return set;
    }
}
