package io.myriad.check.run;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.Concurrently;
import io.myriad.local.settings.ClusterSize;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Await;
import io.myriad.throwaway.ControlPlane;
import io.myriad.throwaway.Manifest;

/** Other people's Secrets, ConfigMaps and pods, as a large cluster has them. */
public final class UnrelatedObjects {
    public static final int NODES = 1_000;
    public static final int COUNT = 20_000;
    static final String LABEL = "myriad.io/unrelated";
    private static final int NAMESPACES = 20;
    /** About the size of a Helm release. */
    private static final int DATA_BYTES = 12 << 10;
    private static final String DATA_KEY = "content";
    private static final int POD_VARIABLES = 24;

    private UnrelatedObjects() {}

    /** Creates them, half of them pods, and returns when those run. */
    static void create(ControlPlane cluster, Progress.Step progress) throws IOException, InterruptedException {
        ApiClient client = cluster.client();
        cluster.growTo(NODES);
        for (int i = 0; i < NAMESPACES; i++) {
            client.create(ApiPath.of(Resources.NAMESPACES), object("Namespace", namespace(i)));
        }
        IntStream.range(0, NAMESPACES).forEach(i -> cluster.namespaces().awaitUsable(namespace(i)));
        AtomicInteger created = new AtomicInteger();
        try {
            Concurrently.forEach(IntStream.range(0, COUNT).boxed().toList(), index -> {
                create(client, index);
                progress.detail("(" + created.incrementAndGet() + ")");
            });
        } catch (StatusException e) {
            throw new UserError("cannot create the unrelated objects: " + e.getMessage()
                    + (e.status().code() >= 500
                            ? "; the machine may be overloaded"
                            : "; remove the policy that rejects them from the manifests"),
                    e);
        }
        Await.until("the unrelated pods do not run", () -> podsRun(client));
    }

    /** A list times out while the watch cache is behind the pods' status updates. */
    private static boolean podsRun(ApiClient client) {
        try {
            return client.list(ApiPath.of(Resources.PODS), new Selection(LABEL, "status.phase=Pending", true), 1, "")
                    .items().isEmpty();
        } catch (StatusException e) {
            if (e.status().code() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
                return false;
            }
            throw e;
        }
    }

    private static void create(ApiClient client, int index) {
        String name = "unrelated-" + index;
        SplittableRandom random = new SplittableRandom(index);
        boolean secret = index % 4 == 1;
        ApiPath path = ApiPath.of(index % 2 == 0 ? Resources.PODS : secret ? Resources.SECRETS : Resources.CONFIG_MAPS);
        client.create(path.in(namespace(index / 4)), index % 2 == 0
                ? pod(name, index / 2 % NODES, random)
                : withData(object(secret ? "Secret" : "ConfigMap", name), random));
    }

    private static String namespace(int index) {
        return "unrelated-" + index % NAMESPACES;
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object = Manifest.newObject("v1", kind, name);
        object.withObjectProperty("metadata").putObject("labels").put(LABEL, "true");
        return object;
    }

    private static ObjectNode withData(ObjectNode object, SplittableRandom random) {
        object.putObject("data").put(DATA_KEY, text(DATA_BYTES, random));
        return object;
    }

    private static ObjectNode pod(String name, int node, SplittableRandom random) {
        ObjectNode pod = object("Pod", name);
        ArrayNode variables = pod.putObject("spec").put("nodeName", ClusterSize.NODE_NAME_PREFIX + node)
                .putArray("containers").addObject().put("name", "app").put("image", "app").putArray("env");
        for (int i = 0; i < POD_VARIABLES; i++) {
            variables.addObject().put("name", "SETTING_" + i).put("value", text(POD_VARIABLES, random));
        }
        return pod;
    }

    /** Returns random bytes in Base64, which compression cannot hide from the count of transferred bytes. */
    private static String text(int bytes, SplittableRandom random) {
        byte[] data = new byte[bytes];
        random.nextBytes(data);
        return Base64.getEncoder().encodeToString(data);
    }
}
