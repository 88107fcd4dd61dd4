package io.myriad.hollow.model;

import io.myriad.hollow.preflight.ObjectKeys;
import io.myriad.hollow.preflight.VolumeChecks;

/**
 * A reference to an object that must exist before a pod can start.
 *
 * @param object the object; without a name for the claim of an ephemeral volume, which is named after its pod
 * @param key the required data key or, of a claim, volume mode; or empty
 * @param volume the volume that mounts the object, or empty for an environment variable
 */
public record Reference(ObjectName object, String key, String volume) {
    /** Returns the reference with the name that its object has for the given pod. */
    public Reference forPod(String pod) {
        return object.name().isEmpty()
                ? new Reference(new ObjectName(object.kind(), object.namespace(), pod + "-" + volume), key, volume)
                : this;
    }

    public boolean isSatisfiedBy(ObjectKeys keys) {
        return key.isEmpty() || (keys.all().contains(key) && !(volume.isEmpty() && keys.binary().contains(key)));
    }

    /** Returns the kubelet's message for a claim that is not bound. */
    public String unboundClaim() {
        return message("PVC is not bound");
    }

    /** Returns the kubelet's message for a missing object. */
    public String missingObject() {
        return message(object.kind() == ObjectName.Kind.CLAIM
                ? "failed to fetch PVC from API server: " + object.notFound()
                : object.notFound());
    }

    /** Returns the kubelet's message for a missing key. */
    public String missingKey() {
        if (object.kind() == ObjectName.Kind.CLAIM) {
            return VolumeChecks.notProcessed(volume,
                    "volume " + volume + " has volumeMode " + (key.equals(ObjectKeys.BLOCK)
                            ? "Filesystem, but is specified in volumeDevices"
                            : "Block, but is specified in volumeMounts"));
        }
        boolean secret = object.kind() == ObjectName.Kind.SECRET;
        if (volume.isEmpty()) {
            return "couldn't find key " + key + " in " + object.kind().text + " " + object.namespace() + "/"
                    + object.name();
        }
        return message(secret
                ? "references non-existent secret key: " + key
                : "configmap references non-existent config key: " + key);
    }

    private String message(String problem) {
        if (volume.isEmpty()) {
            return problem;
        }
        if (object.kind() == ObjectName.Kind.CLAIM) {
            return VolumeChecks.notProcessed(volume,
                    "error processing PVC " + object.namespace() + "/" + object.name() + ": " + problem);
        }
        return VolumeChecks.setUpFailed(volume, problem);
    }
}
