package io.myriad.hollow.core;

/**
 * A reference to an object that must exist before a pod can start.
 *
 * @param key the required data key, or empty
 * @param volume the volume that mounts the object, or empty for an environment variable
 */
record Reference(ObjectName object, String key, String volume) {
    /** Returns the kubelet's message for a missing object. */
    String missingObject() {
        return message(object.notFound());
    }

    /** Returns the kubelet's message for a missing key. */
    String missingKey() {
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
            return "Unable to attach or mount volumes: unmounted volumes=[" + volume
                    + "], unattached volumes=[], failed to process volumes=[" + volume + "]: error processing PVC "
                    + object.namespace() + "/" + object.name() + ": failed to fetch PVC from API server: " + problem;
        }
        return "MountVolume.SetUp failed for volume \"" + volume + "\" : " + problem;
    }
}
