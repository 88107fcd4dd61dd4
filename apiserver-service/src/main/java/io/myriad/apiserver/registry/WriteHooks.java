package io.myriad.apiserver.registry;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;

/**
 * Side effects of writing a kind, such as allocating cluster IPs. Hooks may block, and reject a write with a
 * StatusException.
 */
public interface WriteHooks {
    /** The hooks of a kind without side effects. */
    WriteHooks NONE = new WriteHooks() {};

    /** Confirms or releases what {@link #beforeWrite} allocated, once the outcome of the write is known. */
    interface Outcome {
        /** The outcome of a hook that allocated nothing. */
        Outcome NOTHING = stored -> {};

        /** @param stored whether the object was stored */
        void decided(boolean stored);

        /**
         * Called instead of {@link #decided} if the store has failed, so that the object may be stored or not.
         *
         * @param current reads the object, or returns null if there is none; throws a StatusException if that fails too
         */
        default void unknown(Supplier<@Nullable ObjectNode> current) {
            decided(false);
        }
    }

    /**
     * Called before an object is validated; sets the fields that it allocates.
     *
     * @param object the new object, modified in place
     * @param old the current object, or null on create
     * @param dryRun whether the request is a dry run, which must not keep any allocation
     */
    default Outcome beforeWrite(ObjectNode object, @Nullable ObjectNode old, boolean dryRun) {
        return Outcome.NOTHING;
    }

    /**
     * Validates a new object, or a status update, against other objects and the user's permissions.
     *
     * @param old the current object, or null on create
     */
    default List<FieldError> check(ObjectNode object, @Nullable ObjectNode old, WriteRequest request) {
        return List.of();
    }

    /** Called after an object was deleted. */
    default void afterDelete(ObjectNode object) {}

    /** Called when an object was marked for deletion and still exists. */
    default void adjustMarked(ObjectNode object) {}

    /** Whether an object marked for deletion can be removed once it has no finalizers. */
    default boolean canBeRemoved(ObjectNode object) {
        return true;
    }
}
