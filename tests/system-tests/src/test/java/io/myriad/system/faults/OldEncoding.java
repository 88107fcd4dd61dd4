package io.myriad.system.faults;

import java.io.IOException;
import java.util.Base64;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Stores a CronJob as {@code batch/v1beta1}, whose protobuf fields are those of {@code batch/v1}. */
final class OldEncoding {
    static final String CRON_JOB = """
            {"schedule": "0 0 1 1 *", "suspend": true, "jobTemplate": {"spec": {"template": {"spec": {
              "restartPolicy": "Never", "containers": [{"name": "job", "image": "busybox"}]}}}}}""";

    private OldEncoding() {}

    static void rewrite(Endpoint gateway, String namespace, String name) throws IOException, InterruptedException {
        String key = encode("/registry/cronjobs/" + namespace + "/" + name);
        String value = new String(Base64.getDecoder().decode(
                gateway.send("POST", "/kv/range", "{\"key\": \"" + key + "\"}").at("/kvs/0/value").asString()),
                ISO_8859_1);
        if (!value.startsWith(envelope("batch/v1"))) {
            throw new AssertionError("the CronJob is not stored as protobuf of batch/v1: " + value);
        }
        gateway.send("POST", "/kv/put", "{\"key\": \"%s\", \"value\": \"%s\"}".formatted(key,
                encode(value.replace(envelope("batch/v1"), envelope("batch/v1beta1")))));
    }

    /** Returns the magic number and the TypeMeta with which a stored CronJob begins. */
    private static String envelope(String apiVersion) {
        return "k8s\0" + field(1, field(1, apiVersion) + field(2, "CronJob"));
    }

    private static String field(int number, String content) {
        return "" + (char) (number << 3 | 2) + (char) content.length() + content;
    }

    private static String encode(String bytes) {
        return Base64.getEncoder().encodeToString(bytes.getBytes(ISO_8859_1));
    }
}
