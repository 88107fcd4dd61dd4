package io.myriad.api.schema;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The type of an object: its fields, or a special form. Types can refer to each other and to themselves, so a type is
 * created by name first and completed once by the loader; after that it is immutable.
 */
public final class ObjectType {
    /** The JSON representation of a type. All but {@code OBJECT} have custom JSON marshalling in upstream. */
    public enum Form {
        /** An object with ordinary fields. */
        OBJECT,
        /** RFC 3339 with whole seconds. */
        TIME,
        /** RFC 3339 with six digits of fraction. */
        MICRO_TIME,
        /** A Go duration string; nanoseconds in protobuf. */
        DURATION,
        /** A quantity string. */
        QUANTITY,
        /** Integer or string. */
        INT_OR_STRING,
        /** Any JSON value, as bytes in protobuf. */
        RAW_JSON,
        /** An object of any kind, as bytes in protobuf. */
        RAW_OBJECT,
        /** A plain array in JSON, a message with one repeated field in protobuf. */
        WRAPPED_LIST,
        /** A schema or an array of schemas. */
        SCHEMA_OR_ARRAY,
        /** A schema or a boolean. */
        SCHEMA_OR_BOOL,
        /** A schema or an array of strings. */
        SCHEMA_OR_STRING_ARRAY,
        /** The body of a patch request. */
        PATCH_BODY
    }

    private final String name;
    private Form form = Form.OBJECT;
    private volatile Map<String, Field> fields = Map.of();
    /** Supplies the fields on first access; null afterwards. */
    private volatile @Nullable Supplier<? extends Collection<Field>> pending;
    private boolean typeMeta;
    private boolean atomic;
    private boolean open;
    private @Nullable String protoName;
    private @Nullable ObjectType schema;
    private volatile @Nullable WireLayout layout;
    private volatile @Nullable List<Field> alwaysWritten;

    /** Creates an incomplete type that has only a name. */
    public ObjectType(String name) {
        this.name = name;
    }

    /**
     * Completes the type. Called once, before the type is shared between threads.
     *
     * @param form the JSON representation
     * @param fields the fields in the table's order
     * @param typeMeta whether objects have {@code apiVersion} and {@code kind}
     * @param atomic whether server-side apply replaces the object as a whole
     * @param protoName the full name of the protobuf message, or null
     */
    public void complete(Form form, Collection<Field> fields, boolean typeMeta, boolean atomic,
            @Nullable String protoName) {
        completeLater(form, () -> fields, typeMeta, atomic, protoName);
        known();
    }

    /**
     * Like {@link #complete}, but loads the fields lazily.
     *
     * @param fields supplies the fields in the table's order; called once
     */
    void completeLater(Form form, Supplier<? extends Collection<Field>> fields, boolean typeMeta, boolean atomic,
            @Nullable String protoName) {
        this.form = form;
        this.typeMeta = typeMeta;
        this.atomic = atomic;
        this.protoName = protoName;
        pending = fields;
    }

    private Map<String, Field> known() {
        return pending == null ? fields : readPending();
    }

    private synchronized Map<String, Field> readPending() {
        Supplier<? extends Collection<Field>> supplier = pending;
        if (supplier != null) {
            Collection<Field> read = supplier.get();
            Map<String, Field> byName = LinkedHashMap.newLinkedHashMap(read.size());
            for (Field field : read) {
                byName.put(field.name(), field);
            }
            fields = Collections.unmodifiableMap(byName);
            pending = null;
        }
        return fields;
    }

    /**
     * Completes the type of a custom resource, or of a part of one. Called once, before the type is shared between
     * threads.
     *
     * @param fields the schema's properties
     * @param atomic whether server-side apply replaces the object as a whole
     * @param open whether objects may have fields that the schema does not specify
     */
    public void completeCustom(Collection<Field> fields, boolean atomic, boolean open) {
        complete(Form.OBJECT, fields, false, atomic, null);
        this.open = open;
    }

    /**
     * Completes a union type such as {@code JSONSchemaPropsOrArray}. Called once, before the type is shared between
     * threads.
     *
     * @param form one of {@link Form#SCHEMA_OR_ARRAY}, {@link Form#SCHEMA_OR_BOOL}, {@link Form#SCHEMA_OR_STRING_ARRAY}
     * @param schema the type of the schema alternative
     * @param protoName the full name of the protobuf message, or null
     */
    public void completeSchemaForm(Form form, ObjectType schema, @Nullable String protoName) {
        complete(form, List.of(), false, false, protoName);
        this.schema = schema;
    }

    /** Returns the type of the schema alternative of a {@code SCHEMA_OR_*} form. Must not be called for other forms. */
    public ObjectType schema() {
        if (schema == null) {
            throw new IllegalStateException(name + " stands for no schema");
        }
        return schema;
    }

    /** Returns the OpenAPI definition name, such as {@code io.k8s.api.core.v1.Pod}. */
    public String name() {
        return name;
    }

    public Form form() {
        return form;
    }

    /** The fields, in the table's order. */
    public Collection<Field> fields() {
        return known().values();
    }

    /** Returns the fields that JSON contains even when they are not set. */
    public List<Field> alwaysWritten() {
        List<Field> known = alwaysWritten;
        if (known == null) {
            known = fields().stream().filter(field -> field.wire() != null && !field.isOmittedWhenUnset()).toList();
            alwaysWritten = known;
        }
        return known;
    }

    /** Returns the field with this JSON name, or null. */
    public @Nullable Field field(String jsonName) {
        return known().get(jsonName);
    }

    /** Whether objects carry {@code apiVersion} and {@code kind}, which protobuf keeps in its envelope. */
    public boolean typeMeta() {
        return typeMeta;
    }

    /** Whether server-side apply replaces the object as a whole. */
    public boolean atomic() {
        return atomic;
    }

    /** Whether objects may have undeclared fields, as parts of custom resources can. */
    public boolean open() {
        return open;
    }

    /** Returns the full name of the protobuf message, or null if there is none. */
    public @Nullable String protoName() {
        return protoName;
    }

    /** Returns the fields by protobuf number. The layout is built on the first call. */
    public WireLayout layout() {
        WireLayout known = layout;
        if (known == null) {
            known = WireLayout.of(known().values());
            layout = known;
        }
        return known;
    }

    /** Returns the field at a path of names through nested structs, or null if it does not exist. */
    public @Nullable Field resolve(List<String> path) {
        ObjectType type = this;
        Field found = null;
        for (String part : path) {
            found = type.field(part);
            if (found == null) {
                return null;
            }
            if (found.shape() instanceof Shape.Structure structure) {
                type = structure.type();
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return name;
    }
}
