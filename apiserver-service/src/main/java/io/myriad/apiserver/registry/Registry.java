package io.myriad.apiserver.registry;

import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;

/**
 * The generic registry: the operations behind the API's resource paths, for any stored resource. Independent of HTTP;
 * callers encode the results. Errors are {@link StatusException}. Methods block and should run on virtual threads.
 * Thread-safe.
 */
public final class Registry {
    private final Writes writes;
    private final Creator creator;
    private final Updater updater;
    private final Renewer renewer;
    private final EventCreator eventCreator;
    private final Deleter deleter;
    private final CollectionDeleter collectionDeleter;
    private final CorruptObjectDeleter unreadableDeleter;
    private final Patcher patcher;
    private final Authorizer authorizer;

    /**
     * @param admission the admission chain
     * @param ownership maintains managed fields
     * @param authorizer authorizes create-on-update and the unsafe deletion of corrupt objects
     * @param clock for creation and deletion timestamps
     * @param random for UIDs and generated names
     */
    public Registry(Features features, AdmissionChain admission, FieldOwnership ownership, Authorizer authorizer,
            InstantSource clock,
            RandomGenerator random) {
        this(new Writes(features, admission, ownership, Map.of(), clock, random), authorizer);
    }

    private Registry(Writes writes, Authorizer authorizer) {
        this.writes = writes;
        this.creator = new Creator(writes);
        this.updater = new Updater(writes, creator);
        this.renewer = new Renewer(writes);
        this.eventCreator = new EventCreator(writes);
        this.deleter = new Deleter(writes);
        this.collectionDeleter = new CollectionDeleter(deleter);
        this.unreadableDeleter = new CorruptObjectDeleter(authorizer);
        this.patcher = new Patcher(writes.ownership());
        this.authorizer = authorizer;
    }

    /**
     * Returns a registry that also runs hooks. Hooks that write objects themselves use this one.
     *
     * @param hooks by the name of a built-in resource without its group, such as {@code services}
     */
    public Registry withHooks(Map<String, WriteHooks> hooks) {
        return new Registry(writes.withHooks(hooks), authorizer);
    }

    public Writes writes() {
        return writes;
    }

    /** Returns the admission chain, for endpoints whose creates are not persisted. */
    public AdmissionChain admission() {
        return writes.admission();
    }

    public Updater updater() {
        return updater;
    }

    public Patcher patcher() {
        return patcher;
    }

    /** Gets an object. For {@code resourceVersion}, see {@link io.myriad.apiserver.storage.ObjectStorage#get}. */
    public Result get(ServedResource resource, String namespace, String name, String resourceVersion) {
        CachedObject object = resource.storage().get(namespace, name, resourceVersion);
        if (object == null) {
            throw resource.notFound(name);
        }
        return new Result.Stored(200, resource, object);
    }

    public Result.Listing list(ServedResource resource, ListQuery query) {
        return new Result.Listing(resource, resource.storage().list(query));
    }

    /** Creates an object from a tree that was decoded but not defaulted. The tree is modified. */
    public Result create(ServedResource resource, ObjectNode object, WriteRequest request) {
        return creator.create(resource, object, request);
    }

    /** Creates an object from a request body. */
    public Result create(ServedResource resource, RequestBody body, WriteRequest request) {
        Result event = EventCreator.serves(resource) && body.isProtobuf() && !body.audited()
                ? eventCreator.create(resource, body.bytes(), request)
                : null;
        return event != null ? event : creator.create(resource, body, request);
    }

    /** Updates an object or its status from a tree that was decoded but not defaulted. The tree is modified. */
    public Result update(ServedResource resource, Strategy.Target target, ObjectNode object, WriteRequest request) {
        return updater.update(resource, Updater.Scope.of(resource, target), replacement(resource, object, request),
                request, createCheck(resource, target, request, false));
    }

    /**
     * Returns the fast path for an update that changes only a timestamp, such as a Lease renewal.
     *
     * @param sent the object in its protobuf envelope
     * @return null if the fast path does not apply; the caller must then call {@link #update}
     */
    public @Nullable Result renew(ServedResource resource, byte[] sent, WriteRequest request) {
        return renewer.renew(resource, sent, request);
    }

    /** Returns the change for a PUT request. */
    public Updater.Change replacement(ServedResource resource, ObjectNode sent, WriteRequest request) {
        Metadata metadata = Metadata.of(sent);
        Writes.matchNamespace(metadata, resource.resource().namespaced() ? request.namespace() : "");
        Writes.matchName(metadata, request.name());
        resource.applyDefaults(sent);
        Writes.removeDuplicateOwners(sent, request);
        String uid = metadata.uid();
        Supplier<ObjectNode> copies = resource.form().copies(sent, resource.type());
        return existing -> {
            if (existing != null && !uid.isEmpty() && !uid.equals(Metadata.of(existing).uid())) {
                throw new StatusException(Status.conflict(resource.groupResource(), request.name(),
                        "Precondition failed: UID in precondition: " + uid + ", UID in object meta: "
                                + Metadata.of(existing).uid()));
            }
            ObjectNode object = copies.get();
            if (existing == null) {
                // On create-on-update, the resource version in the request is ignored.
                Metadata.of(object).resourceVersion("");
            }
            writes.ownership().recordUpdate(resource, existing, object, request);
            return object;
        };
    }

    /**
     * Patches an object or its status.
     *
     * @param force whether an apply takes ownership of conflicting fields
     */
    public Result patch(ServedResource resource, Strategy.Target target, PatchType type, byte[] patch, boolean force,
            WriteRequest request) {
        Result beat = type == PatchType.STRATEGIC ? renewer.heartbeat(resource, patch, request) : null;
        if (beat != null) {
            return beat;
        }
        Updater.Change change = patcher.parse(type, patch, resource, force, request);
        return updater.update(resource, Updater.Scope.of(resource, target), change, request,
                type == PatchType.APPLY && target == Strategy.Target.MAIN
                        ? createCheck(resource, target, request, true)
                        : null);
    }

    private Updater.@Nullable CreateCheck createCheck(ServedResource resource, Strategy.Target target,
            WriteRequest request, boolean always) {
        if (target != Strategy.Target.MAIN || !always && !resource.strategy().allowsCreateOnUpdate()) {
            return null;
        }
        return () -> {
            GroupVersionResource name = resource.name();
            Authorizer.Decision decision = authorizer.authorize(new Authorizer.Attributes(request.user(), "create",
                    request.namespace(), name.group(), name.version(), name.resource(), request.subresource(),
                    request.name(), "", ""));
            if (!decision.allowed()) {
                throw new StatusException(Status.forbidden(resource.groupResource(), request.name(),
                        "User \"" + request.user().name() + "\" cannot create resource \"" + name.resource()
                                + "\" in API group \"" + name.group() + "\""
                                + (request.namespace().isEmpty()
                                        ? " at the cluster scope"
                                        : " in the namespace \"" + request.namespace() + "\"")));
            }
        };
    }

    public Result delete(ServedResource resource, WriteRequest request, DeleteOptions options) {
        return options.unreadable()
                ? unreadableDeleter.delete(resource, request)
                : deleter.delete(resource, request, options);
    }

    /** Deletes all objects that match a list query. */
    public Result deleteCollection(ServedResource resource, ListQuery query, WriteRequest request,
            DeleteOptions options) {
        options.validateForCollection();
        return collectionDeleter.delete(resource, query, request, options);
    }
}
