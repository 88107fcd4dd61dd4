package io.myriad.importer.copy;

import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.value.Names;

/**
 * Identifies an object.
 *
 * @param kind its kind and group, such as {@code Pod} or {@code Deployment.apps}
 */
public record Key(String kind, String namespace, String name) {
    public static final String POD = "Pod";
    public static final String NODE = "Node";
    public static final String CLAIM = "PersistentVolumeClaim";
    public static final String VOLUME = "PersistentVolume";
    public static final String STORAGE_CLASS = "StorageClass.storage.k8s.io";
    public static final String CSI_DRIVER = "CSIDriver.storage.k8s.io";
    public static final String DEPLOYMENT = "Deployment.apps";
    public static final String REPLICA_SET = "ReplicaSet.apps";
    public static final String STATEFUL_SET = "StatefulSet.apps";
    public static final String DAEMON_SET = "DaemonSet.apps";
    public static final String JOB = "Job.batch";
    public static final String CRON_JOB = "CronJob.batch";
    public static final String DEFINITION = "CustomResourceDefinition.apiextensions.k8s.io";

    public static Key of(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        return new Key(kindName(kindOf(object)), metadata.path("namespace").stringValue(""),
                metadata.path("name").stringValue(""));
    }

    /** Returns the kind of an object or of an owner reference. */
    public static GroupVersionKind kindOf(JsonNode object) {
        return GroupVersionKind.of(object.path("apiVersion").stringValue(""), object.path("kind").stringValue(""));
    }

    public static String kindName(GroupVersionKind kind) {
        return kind.group().isEmpty() ? kind.kind() : kind.kind() + "." + kind.group();
    }

    /** Returns the group of a kind in the form of {@link #kind}. */
    public static String groupOf(String kind) {
        int dot = kind.indexOf('.');
        return dot < 0 ? "" : kind.substring(dot + 1);
    }

    /** Whether the namespace and the name can be parts of a key in the store. */
    boolean isValid() {
        return !kind.isEmpty() && !name.isEmpty() && Names.pathSegment(name).isEmpty()
                && (namespace.isEmpty() || Names.dns1123Label(namespace).isEmpty());
    }

    /** Returns the kind without its group. */
    public String shortKind() {
        int dot = kind.indexOf('.');
        return dot < 0 ? kind : kind.substring(0, dot);
    }

    @Override
    public String toString() {
        return shortKind() + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
