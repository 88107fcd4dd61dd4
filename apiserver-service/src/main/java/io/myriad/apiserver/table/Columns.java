package io.myriad.apiserver.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;

/**
 * The printer columns of one kind: a definition and a cell function for each. Kinds whose cells share work compute a
 * view {@code V} of the row once; most use the row itself. Configured once, then thread-safe.
 */
public final class Columns<V> {
    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;
    private static final String NAME_DESCRIPTION = "What the object is called.";
    private static final String AGE_DESCRIPTION = "Time since the object was created.";

    private final Function<Row, V> view;
    private final List<Function<V, JsonNode>> columns = new ArrayList<>();
    private final List<ColumnDefinition> definitions = new ArrayList<>();
    private Function<V, @Nullable RowCondition> condition = any -> null;
    private Function<Stream<Row>, Columns<?>> inList = rows -> this;
    private int priority;

    private Columns(Function<Row, V> view) {
        this.view = view;
    }

    /** Returns a column set whose first column is the object's name. */
    static Columns<Row> named() {
        return of(row -> row).name(Row::name);
    }

    /** Returns a column set whose cells are computed from a view of the row. */
    static <V> Columns<V> of(Function<Row, V> view) {
        return new Columns<>(view);
    }

    /** Adds the Name column. */
    Columns<V> name(Function<V, String> cell) {
        return add("Name", "string", "name", NAME_DESCRIPTION, text(cell));
    }

    Columns<V> text(String name, Function<V, String> cell) {
        return add(name, "string", "", "", text(cell));
    }

    Columns<V> integer(String name, ToLongFunction<V> cell) {
        return add(name, "integer", "", "", view -> NODES.numberNode(cell.applyAsLong(view)));
    }

    Columns<V> flag(String name, Predicate<V> cell) {
        return add(name, "boolean", "", "", view -> NODES.booleanNode(cell.test(view)));
    }

    /** Adds a column whose cells need not match its declared type, as with some upstream columns. */
    Columns<V> value(String name, String type, Function<V, JsonNode> cell) {
        return add(name, type, "", "", cell);
    }

    Columns<V> age(Function<V, String> cell) {
        return add("Age", "string", "", AGE_DESCRIPTION, text(cell));
    }

    /** Adds a last cell that has no column definition, so that kubectl does not show it. */
    Columns<V> cellWithoutColumn(Function<V, String> cell) {
        columns.add(text(cell));
        return this;
    }

    /** Sets the function that returns the columns for a list, if their cells depend on its other objects. */
    Columns<V> inList(Function<Stream<Row>, Columns<?>> ofRows) {
        inList = ofRows;
        return this;
    }

    /** Returns the columns for the objects of a list. Most kinds do not read the stream. */
    public Columns<?> forList(Stream<ObjectView> objects, Instant now) {
        return inList.apply(objects.map(object -> new Row(object, now)));
    }

    /** Marks the following columns as shown only in wide output. */
    Columns<V> wide() {
        priority = 1;
        return this;
    }

    /** Marks the following columns as always shown. */
    Columns<V> narrow() {
        priority = 0;
        return this;
    }

    Columns<V> condition(Function<V, @Nullable RowCondition> rowCondition) {
        condition = rowCondition;
        return this;
    }

    Columns<V> add(String name, String type, String format, String description, Function<V, JsonNode> cell) {
        ColumnDefinition definition = new ColumnDefinition(name, type, format, priority, description);
        definitions.add(definition);
        columns.add(cell);
        return this;
    }

    private static <V> Function<V, JsonNode> text(Function<V, String> cell) {
        return view -> NODES.stringNode(cell.apply(view));
    }

    public List<ColumnDefinition> definitions() {
        return List.copyOf(definitions);
    }

    /**
     * A table row.
     *
     * @param cells the cells, in the order of the columns
     * @param condition the row's condition, or null
     */
    public record Printed(List<JsonNode> cells, @Nullable RowCondition condition) {}

    /**
     * Converts an object to a table row.
     *
     * @param object the object in a served version of its kind
     * @param now the reference time for ages
     */
    public Printed print(ObjectView object, Instant now) {
        V seen = view.apply(new Row(object, now));
        List<JsonNode> cells = new ArrayList<>(columns.size());
        for (Function<V, JsonNode> column : columns) {
            cells.add(column.apply(seen));
        }
        return new Printed(cells, condition.apply(seen));
    }
}
