package io.myriad.controller.volumebinder;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedVolume;

/**
 * Updates volumes and claims with the resource version that a decision was based on, and records each write, so that no
 * key is synced from a cache that lacks its own writes.
 *
 * @param <K> the work queue key
 */
final class VolumeWrites<K> {
    private final ApiClient client;
    private final Informer<CachedVolume> volumes;
    private final Informer<CachedClaim> claims;
    private final ConsistencyStore<K> writes = new ConsistencyStore<>();

    VolumeWrites(ControllerContext context) {
        this.client = context.client();
        this.volumes = context.informers().volumes();
        this.claims = context.informers().volumeClaims();
    }

    boolean seen(K key) {
        return writes.seen(key);
    }

    void forget(K key) {
        writes.forget(key);
    }

    ObjectNode volume(K key, ObjectNode volume) {
        return write(key, volumes, Resources.PERSISTENT_VOLUMES, "", volume);
    }

    ObjectNode claim(K key, ObjectNode claim) {
        return write(key, claims, Resources.PERSISTENT_VOLUME_CLAIMS, "", claim);
    }

    ObjectNode claimStatus(K key, ObjectNode claim) {
        return write(key, claims, Resources.PERSISTENT_VOLUME_CLAIMS, "status", claim);
    }

    /** Updates a volume's phase if it differs. */
    ObjectNode phase(K key, ObjectNode volume, String phase, String message) {
        ObjectNode status = volume.withObject("status");
        if (status.path("phase").asString("").equals(phase)) {
            return volume;
        }
        status.put("phase", phase);
        if (message.isEmpty()) {
            status.remove("message");
        } else {
            status.put("message", message);
        }
        return write(key, volumes, Resources.PERSISTENT_VOLUMES, "status", volume);
    }

    private ObjectNode write(K key, Informer<?> informer, GroupVersionResource resource, String subresource,
            ObjectNode object) {
        ObjectKey name = new ObjectKey(object.path("metadata").path("namespace").asString(""),
                object.path("metadata").path("name").asString(""));
        ObjectNode answer = client
                .update(ApiPath.of(resource).in(name.namespace()).named(name.name()).sub(subresource), object);
        writes.wrote(key, informer, answer);
        return answer;
    }
}
