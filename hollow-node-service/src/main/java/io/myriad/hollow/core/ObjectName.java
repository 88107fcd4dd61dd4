package io.myriad.hollow.core;

/** The name of an object that pods refer to. The namespace is empty for kinds that have none. */
public record ObjectName(Kind kind, String namespace, String name) {
    /** More than any kind allows. */
    private static final int LENGTH_MAX = 1_024;

    /** Kinds that pods refer to. */
    public enum Kind {
        CONFIG_MAP("ConfigMap", "configmap"),
        SECRET("Secret", "secret"),
        CLAIM("PersistentVolumeClaim", "persistentvolumeclaims"),
        TRUST_BUNDLE("ClusterTrustBundle", "clustertrustbundle.certificates.k8s.io");

        final String text;
        /** As a kubelet's messages name it. */
        final String resource;

        Kind(String text, String resource) {
            this.text = text;
            this.resource = resource;
        }
    }

    /** Whether an object can have this name. Pods may refer to others, which would change the path of a request. */
    public static boolean isPossible(String name) {
        return !name.isEmpty() && name.length() <= LENGTH_MAX && !name.equals(".") && !name.equals("..")
                && name.chars().allMatch(c -> c > ' ' && c != '/' && c != '%');
    }

    String notFound() {
        return kind.resource + " \"" + name + "\" not found";
    }
}
