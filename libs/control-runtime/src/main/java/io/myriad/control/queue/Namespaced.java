package io.myriad.control.queue;

/** A key of a {@link WorkQueue} that belongs to a namespace. Other keys share one turn among the namespaces. */
public interface Namespaced {
    /** Returns the namespace, which is empty for a cluster-scoped object. */
    String namespace();
}
