package io.myriad.scheduler.core;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;

/** Makes volumes and claims for tests, of JSON with single quotes. */
public final class Volumes {
    private Volumes() {}

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    /** A claim for one gibibyte; bound when it has a volume. */
    public static PersistentVolumeClaim claim(String name, String className, String volume, String selectedNode) {
        return PersistentVolumeClaim
                .of(json("{'metadata':{'namespace':'default','name':'" + name + "','uid':'uid-" + name
                        + "','annotations':{" + (volume.isEmpty() ? "" : "'pv.kubernetes.io/bind-completed':'yes',")
                        + "'volume.kubernetes.io/selected-node':'" + selectedNode + "'}},'spec':{'storageClassName':'"
                        + className + "','volumeName':'" + volume
                        + "','accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}}"));
    }

    /** A free volume that can be reached from a zone, or from everywhere when that is empty. */
    public static PersistentVolume volume(String name, String className, String size, String zone) {
        return PersistentVolume.of(json("{'apiVersion':'v1','kind':'PersistentVolume','metadata':{'name':'" + name
                + "','resourceVersion':'7'},'spec':{'storageClassName':'" + className + "','capacity':{'storage':'"
                + size + "'},'accessModes':['ReadWriteOnce']"
                + (zone.isEmpty()
                        ? ""
                        : ",'nodeAffinity':{'required':{'nodeSelectorTerms':[{'matchExpressions':[{'key':"
                                + "'topology.kubernetes.io/zone','operator':'In','values':['" + zone + "']}]}]}}")
                + "},'status':{'phase':'Available'}}"));
    }
}
