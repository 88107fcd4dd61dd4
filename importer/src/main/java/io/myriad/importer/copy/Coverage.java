package io.myriad.importer.copy;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.myriad.importer.copy.Gaps.Gap;

/** Collects the evidence of what a source covers, from which {@link Gaps} are made. */
public final class Coverage {
    static final int NAMED_GAPS_MAX = 10_000;

    private final Set<Gap> gaps = new LinkedHashSet<>();
    /** The causes, kinds and namespaces of the gaps beyond the limit. */
    private final Set<List<Object>> summarized = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private final Set<String> limits = new LinkedHashSet<>();
    private Predicate<String> otherKinds = kind -> false;
    private boolean exported;

    public void add(Gap gap) {
        if (gaps.size() < NAMED_GAPS_MAX) {
            gaps.add(gap);
        } else if (summarized.add(List.of(gap.cause(), gap.kind(), gap.namespace()))) {
            gaps.add(new Gap(gap.cause(), gap.kind(), gap.namespace(), "", gap.detail() + ", and possibly others"));
        }
    }

    /** Records that the source was asked for a kind. */
    public void read(String kind) {
        kinds.add(kind);
    }

    /** Records that the source was asked for all kinds that match. */
    public void readAll(Predicate<String> matching) {
        otherKinds = otherKinds.or(matching);
    }

    /** Records that the source comes from a real cluster. */
    public void exported() {
        exported = true;
    }

    public void limit(String sentence) {
        limits.add(sentence);
    }

    Gaps gaps() {
        Set<String> failed = new HashSet<>();
        for (Gap gap : gaps) {
            if (gap.namespace().isEmpty()
                    && (gap.cause() == Gaps.Cause.FORBIDDEN || gap.cause() == Gaps.Cause.UNAVAILABLE)) {
                failed.add(gap.kind());
            }
        }
        Predicate<String> asked = otherKinds.or(Set.copyOf(kinds)::contains);
        return new Gaps(List.copyOf(gaps), kind -> asked.test(kind) && !failed.contains(kind), !exported,
                List.copyOf(limits));
    }
}
