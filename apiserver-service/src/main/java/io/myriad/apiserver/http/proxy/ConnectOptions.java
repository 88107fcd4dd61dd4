package io.myriad.apiserver.http.proxy;

import java.util.Set;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.http.call.QueryParameters;

/** Builds the options object of a CONNECT request, such as PodExecOptions, for admission. */
public final class ConnectOptions {
    /** The options that default to true. */
    private static final Set<String> OUTPUTS = Set.of("stdout", "stderr");

    private ConnectOptions() {}

    /**
     * Reads the options from a query.
     *
     * @param rest the path after {@code proxy}, without a leading slash
     * @param type the type of {@code kind}
     */
    public static ObjectNode read(QueryParameters query, String rest, GroupVersionKind kind, ObjectType type) {
        ObjectNode options = JsonNodes.FACTORY.objectNode().put("kind", kind.kind()).put("apiVersion",
                kind.apiVersion());
        for (Field field : type.fields()) {
            String name = field.name();
            if (name.equals("path")) {
                options.put(name, "/" + rest);
            } else if (field.shape() instanceof Shape.ListOf && query.has(name)) {
                ArrayNode values = options.putArray(name);
                query.all(name).forEach(values::add);
            } else if (field.shape() instanceof Shape.Scalar scalar && scalar.kind() == Shape.ScalarKind.BOOLEAN) {
                if (query.has(name) ? query.flag(name) : OUTPUTS.contains(name)) {
                    options.put(name, true);
                }
            } else if (query.has(name) && !options.has(name)) {
                options.put(name, query.text(name));
            }
        }
        return options;
    }
}
