package io.myriad.apiserver.registry;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.timestamp.Heartbeat;
import io.myriad.api.codec.timestamp.Renewal;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The fast path for writes that change only timestamps, which edits the encoded object. They dominate an idle cluster:
 * 10,000 kubelets renew their Leases 1,000 times per second and send a status heartbeat every five minutes.
 */
final class Renewer {
    private final Writes writes;
    private final Map<GroupVersionKind, Renewal> renewals = new ConcurrentHashMap<>();
    private final Map<GroupVersionKind, Heartbeat> heartbeats = new ConcurrentHashMap<>();

    Renewer(Writes writes) {
        this.writes = writes;
    }

    /**
     * Updates an object if only its renewal timestamp changes.
     *
     * @param sent the object in its protobuf envelope
     * @return the stored object; null if the update must take the regular path
     */
    @Nullable
    Result renew(ServedResource resource, byte[] sent, WriteRequest request) {
        List<String> time = resource.strategy().renewedTime();
        return time.isEmpty()
                ? null
                : replace(resource, request, current -> renewed(resource, time, current, sent, request));
    }

    private byte @Nullable [] renewed(ServedResource resource, List<String> time, CachedObject current, byte[] sent,
            WriteRequest request) {
        Renewal renewal = renewals.computeIfAbsent(resource.kind(),
                kind -> new Renewal(resource.type(), time.toArray(String[]::new)));
        Envelope envelope = Envelope.parse(sent);
        return envelope.kind().equals(resource.kind().kind())
                && envelope.apiVersion().equals(resource.kind().apiVersion())
                        ? renewal.apply(current.bytes(), sent, envelope.offset(), envelope.length(),
                                request.manager(), envelope.apiVersion(), writes.now())
                        : null;
    }

    /**
     * Applies a strategic merge patch if it changes only the heartbeat times of conditions.
     *
     * @return the stored object; null if the patch must take the regular path
     */
    @Nullable
    Result heartbeat(ServedResource resource, byte[] patch, WriteRequest request) {
        if (!resource.strategy().hasHeartbeats() || !request.subresource().equals("status")) {
            return null;
        }
        Heartbeat heartbeat = heartbeats.computeIfAbsent(resource.kind(), kind -> new Heartbeat(resource.type()));
        return replace(resource, request, current -> {
            JsonReader.Parsed parsed = JsonReader.read(patch, null);
            // A precondition that the cached object meets is enforced by the conditional write.
            JsonNode metadata = parsed.object().path("metadata");
            if (metadata.size() == 1
                    && metadata.path("resourceVersion").stringValue("")
                            .equals(Long.toString(current.resourceVersion()))) {
                parsed.object().remove("metadata");
            }
            return parsed.problems().isEmpty()
                    ? heartbeat.apply(current.bytes(), parsed.object(), request.manager(),
                            resource.kind().apiVersion(), writes.now())
                    : null;
        });
    }

    /** Computes the new encoded object; null if the fast path does not apply. */
    private interface Change {
        byte @Nullable [] apply(CachedObject current);
    }

    private @Nullable Result replace(ServedResource resource, WriteRequest request, Change change) {
        ObjectForm form = resource.form();
        if (request.dryRun() || form.encoding() != StoredKind.Encoding.PROTOBUF || !form.servesStoredBytes()) {
            return null;
        }
        CachedObject current = resource.storage().get(request.namespace(), request.name(), "0");
        byte[] renewed = current == null ? null : apply(change, current);
        if (current == null || renewed == null) {
            return null;
        }
        AdmissionPlugin.Attributes write = writes.attributes(AdmissionPlugin.Operation.UPDATE, resource, request,
                request.name(), null, null);
        if (writes.admission().readsObjects(write)) {
            return null;
        }
        writes.admission().admit(write);
        writes.admission().validate(write);
        CachedObject written = resource.storage().replace(current, renewed, 0);
        return written == null ? null : new Result.Stored(200, resource, written);
    }

    private static byte @Nullable [] apply(Change change, CachedObject current) {
        try {
            return change.apply(current);
        } catch (MalformedException | StatusException e) {
            return null; // The regular path reports the error.
        }
    }
}
