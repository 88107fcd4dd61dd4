package io.myriad.importer.copy;

import java.util.List;
import java.util.function.Predicate;

/** What the copy lacks of its source. Objects that are left out on purpose, such as Events, are not gaps. */
public final class Gaps {
    /** Why something is missing. */
    public enum Cause {
        /** The source refused to list a resource. */
        FORBIDDEN,
        /** The list of a resource failed, or the discovery of its group. */
        UNAVAILABLE,
        /** An object could not be copied. */
        LEFT_OUT,
        /** A file could not be used. */
        SKIPPED_FILE
    }

    /**
     * Something that is missing.
     *
     * @param kind in the form of {@link Key#kind}; empty if it is unknown
     * @param namespace empty if it is unknown, or for all namespaces
     * @param name empty if it is unknown, or for all objects
     * @param detail the place and the reason, without any value of the object
     */
    public record Gap(Cause cause, String kind, String namespace, String name, String detail) {}

    private final List<Gap> all;
    private final Predicate<String> read;
    private final boolean model;
    private final List<String> limitedTo;

    Gaps(List<Gap> all, Predicate<String> read, boolean model, List<String> limitedTo) {
        this.all = all;
        this.read = read;
        this.model = model;
        this.limitedTo = limitedTo;
    }

    /**
     * Returns the gaps. Beyond {@link Coverage#NAMED_GAPS_MAX}, one gap without a name stands for all further ones of
     * its cause, kind and namespace.
     */
    public List<Gap> all() {
        return all;
    }

    /** Whether the source was asked for a kind, so that it has no such objects if the copy has none and no gap. */
    public boolean wasRead(String kind) {
        return model || read.test(kind);
    }

    /** Whether the source was written by hand rather than exported, and so is the whole cluster. */
    public boolean isModel() {
        return model;
    }

    /** Returns a sentence for each limit to namespaces or labels that the source records. */
    public List<String> limitedTo() {
        return limitedTo;
    }
}
