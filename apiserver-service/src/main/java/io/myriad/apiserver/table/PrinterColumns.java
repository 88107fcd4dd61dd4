package io.myriad.apiserver.table;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.version.Features;
import io.myriad.apiserver.registry.ServedResource;

/** Provides the printer columns of every resource, and the clock for their age cells. Thread-safe. */
public final class PrinterColumns {
    private final TableColumns builtin;
    private final Function<GroupVersionKind, @Nullable Columns<?>> custom;
    private final InstantSource clock;

    /**
     * @param clock the clock for age cells
     * @param custom returns the columns of a custom resource's kind, or null for other kinds
     */
    public PrinterColumns(Features features, InstantSource clock,
            Function<GroupVersionKind, @Nullable Columns<?>> custom) {
        this.builtin = new TableColumns(features);
        this.clock = clock;
        this.custom = custom;
    }

    /** Returns the columns of a resource. */
    public Columns<?> of(ServedResource resource) {
        Columns<?> columns = resource.custom() ? custom.apply(resource.kind()) : null;
        return columns == null ? of(resource.kind()) : columns;
    }

    /** Returns the columns of a built-in kind, including kinds that are not persisted. */
    public Columns<?> of(GroupVersionKind kind) {
        return builtin.columnsFor(kind);
    }

    public Instant now() {
        return clock.instant();
    }
}
