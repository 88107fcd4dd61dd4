package io.myriad.apiserver.admission;

import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.authentication.User;

/**
 * An admission plugin. {@link #admit} of every plugin runs before {@link #validate} of any. A request is rejected by
 * throwing a {@link StatusException}. Thread-safe; may read caches.
 */
public interface AdmissionPlugin {
    /** The operation of an admission request. */
    enum Operation {
        CREATE, UPDATE, DELETE, CONNECT
    }

    /**
     * The request under admission.
     *
     * @param operation the operation
     * @param resource the resource
     * @param kind the kind of {@code object}, which for subresources can differ from that of the resource
     * @param subresource the subresource, or empty
     * @param namespace the namespace, or empty
     * @param name the object's name; empty on a create with generateName
     * @param user the user
     * @param object the new object, modified in place; null on DELETE, and on a fast path if no plugin reads it (see
     *         {@link #readsObjects})
     * @param oldObject the current object; null on CREATE and on such a fast path
     * @param dryRun whether the request is a dry run
     * @param warnings records warnings for the client and audit annotations
     */
    record Attributes(Operation operation, GroupVersionResource resource, GroupVersionKind kind, String subresource,
            String namespace, String name, User user, @Nullable ObjectNode object, @Nullable ObjectNode oldObject,
            boolean dryRun, WarningRecorder warnings) {
        /** Whether the objects are of the resource's own kind rather than that of a subresource, such as Scale. */
        public boolean ofResource() {
            return operation != Operation.CONNECT && switch (subresource) {
                case "binding", "eviction", "scale", "token" -> false;
                default -> true;
            };
        }

        /** Returns the rejection of this request. Until its name is generated, an object is named by its prefix. */
        public StatusException forbidden(String reason) {
            return new StatusException(Status.forbidden(resource.groupResource(), nameInErrors(), reason));
        }

        private String nameInErrors() {
            JsonNode metadata = object == null ? MissingNode.getInstance() : object.path("metadata");
            return Stream.of(name, metadata.path("name").stringValue(""), metadata.path("generateName").stringValue(""))
                    .filter(text -> !text.isEmpty()).findFirst().orElse("Unknown");
        }
    }

    /** Returns the name of the plugin in {@code --enable-admission-plugins}. */
    String name();

    /** Returns the operations that the plugin handles. It is neither called nor measured for others. */
    default Set<Operation> operations() {
        return Set.of(Operation.CREATE, Operation.UPDATE);
    }

    /**
     * Whether the plugin needs the decoded objects of a write that has a fast path: an update that changes only a
     * timestamp, or a new Event without labels, annotations, owners and finalizers. Built-in plugins do not; webhooks
     * and policies do if their rules match the resource.
     *
     * @param write the attributes of the write, without its objects
     */
    default boolean readsObjects(Attributes write) {
        return false;
    }

    /** Mutating phase: may modify the object or reject the request. */
    default void admit(Attributes attributes) {}

    /** Validating phase: may reject the request. */
    default void validate(Attributes attributes) {}
}
