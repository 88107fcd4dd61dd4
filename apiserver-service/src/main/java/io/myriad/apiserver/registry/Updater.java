package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.JsonValues;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ReadBack;
import io.myriad.apiserver.storage.WriteFailedException;

/** Updates objects: shared by PUT, PATCH and writable subresources. */
public final class Updater {
    public static final String OPTIMISTIC_LOCK = "the object has been modified; please apply your changes to the latest version"
            + " and try again";

    private static final String NO_LONGER_VALID = "the stored object is no longer valid, so kube-apiserver may"
            + " reject this update: ";

    /** Computes the updated object from the current one. */
    public interface Change {
        /**
         * @param existing the current object, which must not be modified; null for a create-on-update
         * @return the new object, with defaults and managed fields
         */
        ObjectNode apply(@Nullable ObjectNode existing);

        /** Whether the request would succeed without a change right after an identical one. */
        default boolean isIdempotent() {
            return false;
        }
    }

    /**
     * The rules for updating one part of an object, such as its spec or status.
     *
     * @param target the target passed to the strategy
     * @param prepare copies the fields that this update may not change from the old object
     * @param validate validates the result, except for its metadata
     * @param admitted presents the update to admission
     */
    public record Scope(Strategy.Target target, Prepare prepare, Validate validate, Admitted admitted) {
        /** Creates a scope that passes the objects to admission unchanged. */
        public Scope(Strategy.Target target, Prepare prepare, Validate validate) {
            this(target, prepare, validate, (write, admission) -> admission.accept(write));
        }

        /** Resets the fields that the update may not change (upstream's {@code PrepareForUpdate}). */
        public interface Prepare {
            void apply(ObjectNode object, ObjectNode old);
        }

        /** Validates the update. */
        public interface Validate {
            List<FieldError> apply(ObjectNode object, ObjectNode old);
        }

        /** Passes the update, or its subresource view, to admission and copies mutations back. */
        public interface Admitted {
            void show(AdmissionPlugin.Attributes write, Consumer<AdmissionPlugin.Attributes> admission);
        }

        /** Returns the scope that the resource's strategy defines for a target. */
        public static Scope of(ServedResource resource, Strategy.Target target) {
            return new Scope(target, (object, old) -> resource.strategy().prepareForUpdate(target, object, old),
                    (object, old) -> resource.strategy().validateUpdate(target, object, old));
        }
    }

    /** Authorizes the {@code create} verb for a create-on-update. */
    interface CreateCheck {
        void check();
    }

    private final Writes writes;
    private final Creator creator;

    Updater(Writes writes, Creator creator) {
        this.writes = writes;
        this.creator = creator;
    }

    /**
     * Updates an object.
     *
     * @param change computes the new object from the current one; may be called several times
     * @param createCheck called before a missing object is created; null if create-on-update is not allowed
     */
    public Result update(ServedResource resource, Scope scope, Change change, WriteRequest request,
            @Nullable CreateCheck createCheck) {
        return OptimisticUpdate.run(resource, request.namespace(), request.name(),
                current -> attempt(resource, scope, change, request, createCheck, current));
    }

    /** Makes one update attempt. Returns null on a conflict. */
    private @Nullable Result attempt(ServedResource resource, Scope scope, Change change, WriteRequest request,
            @Nullable CreateCheck createCheck, @Nullable CachedObject current) {
        if (current == null) {
            return create(resource, change, request, createCheck);
        }
        ObjectNode old = resource.form().decodeLazily(current);
        if (scope.target() == Strategy.Target.MAIN && !resource.custom()) {
            // A default that is newer than the stored object is not a change. Upstream applies defaults on every read.
            resource.applyDefaults(old);
        }
        ObjectNode object = resource.form().canonical(change.apply(old), old);
        Metadata metadata = Metadata.of(object);
        Writes.matchNamespace(metadata, resource.resource().namespaced() ? request.namespace() : "");
        Writes.matchName(metadata, request.name());
        requireVersion(resource, metadata, current, request);
        scope.admitted().show(writes.attributes(AdmissionPlugin.Operation.UPDATE, resource, request, request.name(),
                object, old), writes.admission()::admit);
        Writes.removeDuplicateOwnersAfterAdmission(object, request);
        WriteHooks.Outcome outcome = prepare(resource, scope, object, old, request);
        boolean stored = false;
        try {
            if (shouldDeleteDuringUpdate(resource, object, old)) {
                Result result = remove(resource, object, current, request);
                stored = result != null && !request.dryRun();
                return result;
            }
            byte[] bytes = resource.form().encodeWithoutVersion(object);
            if (request.dryRun()) {
                ObjectNode shown = Creator.reread(resource, request.namespace(), request.name(), bytes);
                Metadata.of(shown).resourceVersion(Long.toString(current.resourceVersion()));
                return Result.Tree.of(200, resource, shown);
            }
            if (!changesCustomContent(resource, object, old, request) && resource.storage().isStored(current, bytes)) {
                return new Result.Stored(200, resource, current);
            }
            CachedObject written = ReadBack.requiringAuthorship(change::isIdempotent,
                    () -> resource.storage().replace(current, bytes, resource.strategy().timeToLiveSeconds(object)));
            stored = written != null;
            return written == null ? null : new Result.Stored(200, resource, written);
        } catch (WriteFailedException e) {
            outcome.unknown(() -> Writes.current(resource, metadata));
            outcome = WriteHooks.Outcome.NOTHING;
            throw e;
        } finally {
            outcome.decided(stored);
        }
    }

    /**
     * Whether a custom resource certainly changes, which its storage could tell only by decoding it again. Without a
     * conversion, both objects are pruned and defaulted as the storage would do it, unless the update is of the scale.
     */
    private static boolean changesCustomContent(ServedResource resource, ObjectNode object, ObjectNode old,
            WriteRequest request) {
        return resource.custom() && resource.form().conversion() == null && !request.subresource().equals("scale")
                && !(JsonValues.equal(object.path("status"), old.path("status"))
                        && JsonValues.equal(object.path("spec"), old.path("spec")));
    }

    private void requireVersion(ServedResource resource, Metadata metadata, CachedObject current,
            WriteRequest request) {
        String version = metadata.resourceVersion();
        if (version.isEmpty() || version.equals("0")) {
            if (!resource.strategy().allowsUnconditionalUpdate()) {
                throw new StatusException(Status.invalid(
                        new GroupVersionKind(resource.name().group(), resource.name().version(),
                                resource.name().resource()),
                        request.name(),
                        List.of(FieldError.invalid("metadata.resourceVersion", 0, "must be specified for an update"))));
            }
            metadata.resourceVersion(Long.toString(current.resourceVersion()));
            return;
        }
        if (!version.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw new StatusException(
                    Status.badRequest("metadata.resourceVersion: must be a decimal number: " + version));
        }
        if (!version.equals(Long.toString(current.resourceVersion()))) {
            throw new StatusException(Status.conflict(resource.groupResource(), request.name(), OPTIMISTIC_LOCK));
        }
    }

    private WriteHooks.Outcome prepare(ServedResource resource, Scope scope, ObjectNode object, ObjectNode old,
            WriteRequest request) {
        Metadata now = Metadata.of(object);
        Metadata before = Metadata.of(old);
        now.generation(before.generation());
        if (request.subresource().equals("status") && resource.strategy().statusStandsAlone()) {
            object.putObject("spec"); // the strategy restores the stored spec, which thus stays encoded
        }
        writes.dropDisabledFields(resource, object, old);
        scope.prepare().apply(object, old);
        if (resource.strategy().tracksGeneration() && now.generation() == before.generation()
                && Writes.contentChanged(object, old)) {
            now.generation(before.generation() + 1);
        }
        if (now.uid().isEmpty()) {
            now.uid(before.uid());
        }
        now.copyFrom(before, "creationTimestamp");
        if (before.isDeleting()) {
            now.copyFrom(before, "deletionTimestamp");
        }
        if (before.deletionGracePeriodSeconds() != null && now.deletionGracePeriodSeconds() == null) {
            now.copyFrom(before, "deletionGracePeriodSeconds");
        }
        Runnable validation = () -> {
            List<FieldError> errors = new ArrayList<>(scope.validate().apply(object, old));
            if (scope.target() == Strategy.Target.STATUS) {
                errors.addAll(writes.hooks(resource).check(object, old, request));
            } else if (!errors.isEmpty() && keepsStoredErrors(resource, scope, object, old, errors)) {
                errors.forEach(
                        error -> request.warnings().accept(NO_LONGER_VALID + error.field() + ": " + error.detail()));
                errors.clear();
            }
            Writes.requireValid(resource, object, ObjectMetaValidation.of(resource).checkChanged(object, old), errors);
        };
        WriteHooks.Outcome outcome = scope.target() == Strategy.Target.MAIN && request.subresource().isEmpty()
                ? runHooks(resource, object, old, request, validation)
                : WriteHooks.Outcome.NOTHING;
        boolean valid = false;
        try {
            validation.run();
            if (scope.target() == Strategy.Target.MAIN) {
                resource.strategy().warnings(object, old).forEach(request.warnings());
            } else if (request.subresource().equals("status")) {
                resource.strategy().statusWarnings(object).forEach(request.warnings());
            }
            writes.ownership().ignoreTimes(resource, object, old);
            scope.admitted().show(writes.attributes(AdmissionPlugin.Operation.UPDATE, resource, request,
                    request.name(), object, old), writes.admission()::validate);
            valid = true;
        } finally {
            if (!valid) {
                outcome.decided(false);
            }
        }
        return outcome;
    }

    /**
     * Whether an update changes only metadata, and has no errors but those of the stored object. It is accepted, so that an
     * object that an upgrade has made invalid can still lose its finalizers.
     */
    private static boolean keepsStoredErrors(ServedResource resource, Scope scope, ObjectNode object, ObjectNode old,
            List<FieldError> errors) {
        return !resource.custom() && !Writes.contentChanged(object, old)
                && scope.validate().apply(old, old).containsAll(errors);
    }

    /**
     * Runs the write hooks. If they reject the update, validation errors take precedence, because upstream allocates
     * only for valid updates. On a create the order is reversed.
     */
    private WriteHooks.Outcome runHooks(ServedResource resource, ObjectNode object, ObjectNode old,
            WriteRequest request, Runnable validation) {
        try {
            return writes.hooks(resource).beforeWrite(object, old, request.dryRun());
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.INVALID) {
                validation.run();
            }
            throw e;
        }
    }

    /** Whether the update removes the last finalizer of a terminating object, so that it must be deleted. */
    private boolean shouldDeleteDuringUpdate(ServedResource resource, ObjectNode object, ObjectNode old) {
        Metadata before = Metadata.of(old);
        Long grace = before.deletionGracePeriodSeconds();
        return Metadata.of(object).finalizers().isEmpty() && before.isDeleting() && (grace == null || grace == 0)
                && writes.hooks(resource).canBeRemoved(object);
    }

    private @Nullable Result remove(ServedResource resource, ObjectNode object, CachedObject current,
            WriteRequest request) {
        if (!request.dryRun()) {
            if (resource.storage().remove(current) == null) {
                return null;
            }
            writes.hooks(resource).afterDelete(object);
        }
        return Result.Tree.of(200, resource, object);
    }

    private Result create(ServedResource resource, Change change, WriteRequest request,
            @Nullable CreateCheck createCheck) {
        if (createCheck == null) {
            throw resource.notFound(request.name());
        }
        ObjectNode object = change.apply(null);
        Metadata metadata = Metadata.of(object);
        if (!metadata.uid().isEmpty()) {
            throw new StatusException(Status.conflict(resource.groupResource(), request.name(),
                    "uid mismatch: the provided object specified uid " + metadata.uid()
                            + ", and no existing object was found"));
        }
        Writes.matchNamespace(metadata, resource.resource().namespaced() ? request.namespace() : "");
        Writes.matchName(metadata, request.name());
        metadata.resourceVersion("");
        createCheck.check();
        return creator.createPrepared(resource, object, request);
    }
}
