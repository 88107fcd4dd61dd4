package io.myriad.apiserver.storage.testing;

import java.util.HexFormat;
import java.util.Random;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.storage.CachedObject;

/** Pods of about 15 kB, which differ from the other pods of their template as those of a ReplicaSet do. */
public final class LargePods {
    private LargePods() {}

    /** Returns a pod in the namespace {@code shop}. The template's number determines its variables. */
    public static ObjectNode tree(long template, String name, Random random) {
        Random ofTemplate = new Random(template);
        String token = "kube-api-access-" + text(random, 2);
        ObjectNode pod = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = pod.putObject("metadata").put("name", name).put("generateName", "app-")
                .put("namespace", "shop").put("uid", text(random, 16));
        metadata.putObject("labels").put("app", "app-" + template).put("pod", name);
        ObjectNode owned = metadata.putArray("managedFields").addObject().put("manager", "controller")
                .put("fieldsType", "FieldsV1").putObject("fieldsV1");
        ObjectNode spec = pod.putObject("spec").put("nodeName", "node-" + random.nextInt(20_000));
        ObjectNode status = pod.putObject("status").put("phase", random.nextBoolean() ? "Running" : "Failed");
        if (random.nextBoolean()) {
            spec.put("hostNetwork", true);
        }
        for (int index = 0; index < 3; index++) {
            ObjectNode container = spec.withArrayProperty("containers").addObject().put("name", "c" + index);
            ArrayNode variables = container.putArray("env");
            for (int variable = 0; variable < 40; variable++) {
                String key = text(ofTemplate, 8);
                variables.addObject().put("name", key).put("value", text(ofTemplate, 24));
                owned.putObject("k:{\"name\":\"" + key + "\"}").putObject("f:value");
            }
            container.putArray("volumeMounts").addObject().put("name", token).put("mountPath", "/token");
            status.withArrayProperty("containerStatuses").addObject().put("containerID", text(random, 32));
        }
        return pod;
    }

    public static byte[] message(ObjectNode pod) {
        return ProtobufWriter.write(pod, TestPods.type());
    }

    /** Returns a pod as one array. */
    public static CachedObject object(ObjectNode pod) {
        return new CachedObject("shop", pod.path("metadata").path("name").asString(), message(pod), 1);
    }

    private static String text(Random random, int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return HexFormat.of().formatHex(value);
    }
}
