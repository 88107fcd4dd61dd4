package io.myriad.importer.copy;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.myriad.importer.copy.Gaps.Gap;

/** Collects the evidence of what a source covers, from which {@link Gaps} are made. It is thread-safe. */
public final class Coverage {
    static final int NAMED_GAPS_MAX = 10_000;

    private final Set<Gap> gaps = new LinkedHashSet<>();
    /** The causes, kinds and namespaces of the gaps beyond the limit. */
    private final Set<List<Object>> summarized = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private final Set<String> limits = new LinkedHashSet<>();
    private Predicate<String> otherKinds = kind -> false;
    private boolean exported;

    /**
     * Records a gap, unless the copy would not have had the objects anyway. The kind of a custom resource may be given as
     * {@code PLURAL.GROUP}, since its definition may not have been read yet.
     */
    public synchronized void add(Gap gap) {
        if (gap.kind().equals(SecretValues.KIND) || Exclusions.isRegenerated(gap.kind())) {
            return;
        }
        if (gaps.size() < NAMED_GAPS_MAX) {
            gaps.add(gap);
        } else if (summarized.add(List.of(gap.cause(), gap.kind(), gap.namespace()))) {
            gaps.add(new Gap(gap.cause(), gap.kind(), gap.namespace(), "", gap.detail() + ", and possibly others"));
        }
    }

    /** Records that the source was asked for a kind. */
    public synchronized void read(String kind) {
        kinds.add(kind);
    }

    /** Records that the source was asked for all kinds that match. */
    public synchronized void readAll(Predicate<String> matching) {
        otherKinds = otherKinds.or(matching);
    }

    /** Records that the source comes from a real cluster. */
    public synchronized void exported() {
        exported = true;
    }

    public synchronized void limit(String sentence) {
        limits.add(sentence);
    }

    /** Returns the result, given the kinds of the custom resources by the names of their definitions. */
    synchronized Gaps gaps(Map<String, String> customKinds) {
        List<Gap> all = gaps.stream().map(gap -> gap.kind().isEmpty() || Character.isUpperCase(gap.kind().charAt(0))
                ? gap
                : new Gap(gap.cause(), customKinds.getOrDefault(gap.kind(), ""), gap.namespace(), gap.name(),
                        gap.detail()))
                .toList();
        Set<String> failed = new HashSet<>();
        for (Gap gap : all) {
            if (gap.namespace().isEmpty()
                    && (gap.cause() == Gaps.Cause.FORBIDDEN || gap.cause() == Gaps.Cause.UNAVAILABLE)) {
                failed.add(gap.kind());
            }
        }
        Predicate<String> asked = otherKinds.or(Set.copyOf(kinds)::contains);
        return new Gaps(all, kind -> asked.test(kind) && !failed.contains(kind), !exported,
                List.copyOf(limits));
    }
}
