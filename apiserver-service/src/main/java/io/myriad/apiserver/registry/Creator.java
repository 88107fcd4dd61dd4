package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonReader;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.WriteFailedException;

/** Creates objects. */
final class Creator {
    /** The maximum number of attempts when a generated name already exists. */
    private static final int MAX_NAME_ATTEMPTS = 8;
    private static final Pattern VERSION = Pattern.compile("0*[1-9][0-9]*");

    private final Writes writes;
    private final TemplateCache templates;

    Creator(Writes writes) {
        this.writes = writes;
        this.templates = new TemplateCache(writes);
    }

    /**
     * Creates an object from a request body that has been decoded but not defaulted.
     *
     * @throws StatusException if the create is rejected
     */
    Result create(ServedResource resource, ObjectNode sent, WriteRequest request) {
        complete(resource, sent, request);
        return createCompleted(resource, sent, request);
    }

    /** Creates an object from an encoded request body. */
    Result create(ServedResource resource, RequestBody body, WriteRequest request) {
        TemplateCache.Key key = TemplateCache.key(resource, body, request);
        if (key == null) {
            return create(resource, body.decoder().apply(request), request);
        }
        if (templates.instantiate(resource, key) instanceof ObjectNode object) {
            if (body.audited()) {
                var _ = body.decoder().apply(request);
            }
            return createCompleted(resource, object, request);
        }
        List<String> warnings = new ArrayList<>();
        WriteRequest observed = request.withWarnings(warning -> {
            warnings.add(warning);
            request.warnings().accept(warning);
        });
        ObjectNode object = body.decoder().apply(observed);
        boolean isTemplate = TemplateCache.isTemplate(object);
        complete(resource, object, observed);
        if (!isTemplate || !warnings.isEmpty()) {
            return createCompleted(resource, object, request);
        }
        byte[] template = resource.form().encode(object);
        Result created = createCompleted(resource, object, request);
        // Only now, so that rejected requests evict no templates.
        templates.add(key, body, template);
        return created;
    }

    /** Does what precedes admission: it sets the namespace, the defaults and the managed fields. */
    private void complete(ServedResource resource, ObjectNode sent, WriteRequest request) {
        Metadata metadata = Metadata.of(sent);
        Writes.matchNamespace(metadata, namespaceOfObject(resource, request));
        for (String field : List.of("creationTimestamp", "uid", "deletionTimestamp", "deletionGracePeriodSeconds",
                "selfLink")) {
            metadata.node().remove(field);
        }
        Writes.removeDuplicateOwners(sent, request);
        resource.applyDefaults(sent);
        writes.ownership().recordUpdate(resource, null, sent, request);
    }

    private Result createCompleted(ServedResource resource, ObjectNode object, WriteRequest request) {
        Metadata metadata = Metadata.of(object);
        WriteRequest named = request.named(request.namespace(), metadata.name());
        writes.admission().admit(
                writes.attributes(AdmissionPlugin.Operation.CREATE, resource, named, metadata.name(), object, null));
        Writes.removeDuplicateOwnersAfterAdmission(object, named);
        Metadata admitted = Metadata.of(object);
        if (!admitted.name().isEmpty() || admitted.generateName().isEmpty()) {
            return attempt(resource, object, named);
        }
        return createWithGeneratedName(resource, object, named);
    }

    private static String namespaceOfObject(ServedResource resource, WriteRequest request) {
        return resource.resource().namespaced() ? request.namespace() : "";
    }

    private Result createWithGeneratedName(ServedResource resource, ObjectNode sent, WriteRequest request) {
        String prefix = Metadata.of(sent).generateName();
        for (int attempt = 1;; attempt++) {
            ObjectNode copy = sent.deepCopy();
            String name = writes.generatedName(prefix);
            Metadata.of(copy).name(name);
            try {
                return attempt(resource, copy, request);
            } catch (StatusException e) {
                if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                    throw e;
                }
                if (attempt == MAX_NAME_ATTEMPTS) {
                    throw new StatusException(new Status(StatusReason.ALREADY_EXISTS.code(),
                            StatusReason.ALREADY_EXISTS,
                            resource.groupResource() + " \"" + name
                                    + "\" already exists, the server was not able to generate a unique name for the object",
                            e.status().details(), e.status().continueToken()));
                }
            }
        }
    }

    /** Creates the object of a PUT or apply to a nonexistent name. Defaults and managed fields are already set. */
    Result createPrepared(ServedResource resource, ObjectNode object, WriteRequest request) {
        writes.admission().admit(writes.attributes(AdmissionPlugin.Operation.CREATE, resource, request,
                request.name(), object, null));
        Writes.removeDuplicateOwnersAfterAdmission(object, request);
        return attempt(resource, object, request);
    }

    private Result attempt(ServedResource resource, ObjectNode object, WriteRequest request) {
        if (resource.customKind() instanceof CustomKind kind && kind.terminating()) {
            throw new StatusException(Status.forbidden(resource.groupResource(), Metadata.of(object).name(),
                    "create not allowed while custom resource definition is terminating"));
        }
        writes.initialize(Metadata.of(object));
        WriteHooks.Outcome outcome = prepare(resource, object, request);
        boolean stored = false;
        try {
            Result result = store(resource, object, request);
            stored = !request.dryRun();
            return result;
        } catch (WriteFailedException e) {
            outcome.unknown(() -> Writes.current(resource, Metadata.of(object)));
            outcome = WriteHooks.Outcome.NOTHING;
            throw e;
        } finally {
            outcome.decided(stored);
        }
    }

    /** Prepares a new object for storage, validates it, and runs validating admission. */
    private WriteHooks.Outcome prepare(ServedResource resource, ObjectNode object, WriteRequest request) {
        Metadata metadata = Metadata.of(object);
        if (resource.strategy().tracksGeneration()) {
            metadata.generation(1);
        }
        writes.dropDisabledFields(resource, object, null);
        resource.strategy().prepareForCreate(object);
        WriteHooks.Outcome outcome = writes.hooks(resource).beforeWrite(object, null, request.dryRun());
        boolean valid = false;
        try {
            List<FieldError> errors = new ArrayList<>(writes.hooks(resource).check(object, null, request));
            errors.addAll(resource.strategy().validateCreate(object));
            Writes.requireValid(resource, object, ObjectMetaValidation.of(resource).checkNew(object), errors);
            resource.strategy().warnings(object, null).forEach(request.warnings());
            writes.admission().validate(writes.attributes(AdmissionPlugin.Operation.CREATE, resource, request,
                    metadata.name(), object, null));
            valid = true;
        } finally {
            if (!valid) {
                outcome.decided(false);
            }
        }
        return outcome;
    }

    private Result store(ServedResource resource, ObjectNode object, WriteRequest request) {
        Metadata metadata = Metadata.of(object);
        String namespace = metadata.namespace();
        String name = metadata.name();
        byte[] bytes = resource.form().encodeWithoutVersion(object);
        if (request.dryRun()) {
            if (resource.storage().get(namespace, name, "") != null) {
                throw new StatusException(Status.alreadyExists(resource.groupResource(), name));
            }
            ObjectNode shown = reread(resource, namespace, name, bytes);
            Metadata.of(shown).resourceVersion(metadata.resourceVersion());
            return Result.Tree.of(201, resource, shown);
        }
        if (VERSION.matcher(metadata.resourceVersion()).matches()) {
            throw new StatusException(Status.badRequest("resourceVersion should not be set on objects to be created"));
        }
        return store(resource, namespace, name, bytes, resource.strategy().timeToLiveSeconds(object));
    }

    static Result store(ServedResource resource, String namespace, String name, byte[] bytes, long ttlSeconds) {
        try {
            return new Result.Stored(201, resource, resource.storage().create(namespace, name, bytes, ttlSeconds));
        } catch (StatusException e) {
            throw explained(resource, namespace, name, e);
        }
    }

    /** Round-trips the object through its storage encoding, which drops fields that are not persisted. */
    static ObjectNode reread(ServedResource resource, String namespace, String name, byte[] bytes) {
        ObjectNode read = resource.form().decode(new CachedObject(namespace, name, bytes, 0));
        return resource.conform(new JsonReader.Parsed(read, List.of())).object();
    }

    /** Adds "object is being deleted" to an AlreadyExists error if the existing object is terminating. */
    private static StatusException explained(ServedResource resource, String namespace, String name,
            StatusException failure) {
        Status status = failure.status();
        if (status.reason() != StatusReason.ALREADY_EXISTS) {
            return failure;
        }
        CachedObject existing;
        try {
            existing = resource.storage().get(namespace, name, "");
        } catch (StorageStatus.UnreadableException e) {
            return failure;
        }
        if (existing == null || !Metadata.of(resource.form().decode(existing)).isDeleting()) {
            return failure;
        }
        return new StatusException(new Status(status.code(), status.reason(),
                "object is being deleted: " + status.message(), status.details(), status.continueToken()));
    }
}
