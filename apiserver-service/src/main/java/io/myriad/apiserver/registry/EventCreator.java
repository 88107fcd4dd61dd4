package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.cache.LruCache;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.FlatEvent;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.kind.events.EventStrategies;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The fast path for new Events, which builds no trees. They are most of the writes of a rollout: a pod with three
 * containers causes eleven. Thread-safe.
 */
final class EventCreator {
    /** Enough for several hundred shapes, whereas components send about ten. */
    private static final int MAX_SHAPES_BYTES = 128 << 10;
    private static final GroupVersionKind STORED_KIND = new GroupVersionKind("", "v1", FlatEvent.KIND);
    private static final GroupVersionKind NEW_KIND = new GroupVersionKind("events.k8s.io", "v1", FlatEvent.KIND);

    private record Shape(FlatEvent.Api api, long fields) {}

    /** The {@code fieldsV1} of each shape, as the general path has computed it. */
    private final LruCache<Shape, byte[]> ownedFields = new LruCache<>(MAX_SHAPES_BYTES);
    private final Writes writes;

    EventCreator(Writes writes) {
        this.writes = writes;
    }

    /** Whether the resource is one of the two of Events. */
    static boolean serves(ServedResource resource) {
        return resource.form().storedKind().equals(STORED_KIND)
                && resource.form().encoding() == StoredKind.Encoding.PROTOBUF
                && (resource.kind().equals(STORED_KIND) || resource.kind().equals(NEW_KIND));
    }

    /**
     * Creates an Event if it is a valid {@link FlatEvent} that no admission plugin needs to read.
     *
     * @param sent the Event in its protobuf envelope
     * @return null if the request must take the general path, which also reports all validation errors
     */
    @Nullable
    Result create(ServedResource resource, byte[] sent, WriteRequest request) {
        FlatEvent.Api api = resource.kind().equals(STORED_KIND) ? FlatEvent.Api.CORE : FlatEvent.Api.EVENTS;
        FlatEvent event = FlatEvent.read(sent, api);
        if (event == null || request.dryRun() || !isValid(resource, api, event, request)) {
            return null;
        }
        AdmissionPlugin.Attributes write = writes.attributes(AdmissionPlugin.Operation.CREATE, resource, request,
                event.name(), null, null);
        byte[] owned = ownedFields(resource, new Shape(api, event.shape()), sent, request);
        if (owned.length == 0 || writes.admission().readsObjects(write)) {
            return null;
        }
        writes.admission().admit(write);
        FlatEvent.Creation creation = new FlatEvent.Creation(writes.newUid(), writes.now().getEpochSecond(),
                request.manager(), api, owned);
        writes.admission().validate(write);
        // All Events have the same time to live.
        return Creator.store(resource, request.namespace(), event.name(), event.stored(request.namespace(), creation),
                resource.strategy().timeToLiveSeconds(JsonNodes.FACTORY.objectNode()));
    }

    private static boolean isValid(ServedResource resource, FlatEvent.Api api, FlatEvent event, WriteRequest request) {
        return (event.namespace().isEmpty() || event.namespace().equals(request.namespace()))
                && ObjectMetaValidation.of(resource).acceptsNames(request.namespace(), event.name())
                && !request.manager().isEmpty() && ManagedFields.validateManagerName(request.manager(), "").isEmpty()
                && EventStrategies.accepts(api, event, request.namespace());
    }

    /** Returns the {@code fieldsV1} of the creator; empty if it owns nothing. */
    private byte[] ownedFields(ServedResource resource, Shape shape, byte[] sent, WriteRequest request) {
        byte[] owned = ownedFields.get(shape);
        if (owned == null) {
            Envelope envelope = Envelope.parse(sent);
            ObjectNode event = ProtobufReader.read(sent, envelope.offset(), envelope.length(), resource.type());
            writes.ownership().recordUpdate(resource, null, event, request);
            JsonNode fields = event.path("metadata").path("managedFields").path(0).get("fieldsV1");
            owned = fields == null ? new byte[0] : JsonWriter.write(fields);
            ownedFields.put(shape, owned, owned.length);
        }
        return owned;
    }
}
