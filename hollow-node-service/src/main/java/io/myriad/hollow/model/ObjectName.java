package io.myriad.hollow.model;

/** Identifies an object that pods reference. The namespace is empty for cluster-scoped kinds. */
public record ObjectName(Kind kind, String namespace, String name) {
    /** Longer than the valid names of any kind. */
    private static final int LENGTH_MAX = 1_024;

    /** The kinds that pods can reference. */
    public enum Kind {
        CONFIG_MAP("ConfigMap", "configmap"),
        SECRET("Secret", "secret"),
        CLAIM("PersistentVolumeClaim", "persistentvolumeclaims"),
        TRUST_BUNDLE("ClusterTrustBundle", "clustertrustbundle.certificates.k8s.io");

        public final String text;
        /** The resource name in kubelet messages. */
        final String resource;

        Kind(String text, String resource) {
            this.text = text;
            this.resource = resource;
        }

        /** Whether a real kubelet has a watch of each object of this kind that its pods reference. */
        public boolean isWatched() {
            return this == CONFIG_MAP || this == SECRET;
        }
    }

    /** Whether the name is safe as a URL path segment. Pods can reference names that would alter the request path. */
    public static boolean isPossible(String name) {
        return !name.isEmpty() && name.length() <= LENGTH_MAX && !name.equals(".") && !name.equals("..")
                && name.chars().allMatch(c -> c > ' ' && c != '/' && c != '%');
    }

    String notFound() {
        return kind.resource + " \"" + name + "\" not found";
    }
}
