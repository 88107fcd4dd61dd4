package io.myriad.apiserver.aggregation;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage;

/**
 * Registers a local APIService for each group version served by CustomResourceDefinitions, and deletes it with the last
 * of them (upstream's autoregistration). APIServices created by users are left alone. Several API servers may run it
 * concurrently.
 */
public final class LocalApiServices implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LocalApiServices.class);
    private static final String AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged";
    private static final int GROUP_PRIORITY = 1_000;
    private static final int VERSION_PRIORITY = 100;
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);
    /** The errors that occur when another API server has already made the write. */
    private static final Set<StatusReason> HARMLESS = Set.of(StatusReason.ALREADY_EXISTS, StatusReason.NOT_FOUND,
            StatusReason.CONFLICT);

    /** The group versions served by CustomResourceDefinitions. */
    public interface Definitions {
        /** Returns the group versions that this server serves now, such as {@code example.com/v1}. */
        Set<String> served();

        /**
         * Whether a stored CRD serves this version. Slower than {@link #served}, but never staler than the APIServices.
         */
        boolean isDefined(String group, String version);

        /** Registers a listener for changes of {@link #served}. */
        void onChange(Runnable listener);
    }

    private final Definitions definitions;
    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final LocalInformer informer;
    private final ReconcileLoop loop = new ReconcileLoop("register local APIServices", RETRY_PAUSE,
            () -> reconcile() ? ReconcileLoop.UNTIL_TRIGGERED : RETRY_PAUSE);

    /** @param storage the storage of {@link Aggregator#API_SERVICES} */
    public LocalApiServices(Definitions definitions, ObjectStorage storage, ObjectLookup lookup, ObjectWriter writer) {
        this.definitions = definitions;
        this.lookup = lookup;
        this.writer = writer;
        this.informer = new LocalInformer("local-apiservices", storage, LocalInformer.Handler.ofAny(loop::trigger));
    }

    /** Starts to reconcile in the background. */
    public void start() {
        definitions.onChange(loop::trigger);
        informer.start();
        loop.start();
    }

    private boolean reconcile() {
        Map<String, ObjectNode> missing = new TreeMap<>();
        for (String groupVersion : definitions.served()) {
            GroupVersionKind parts = GroupVersionKind.of(groupVersion, "");
            missing.put(parts.version() + "." + parts.group(), apiService(parts.group(), parts.version()));
        }
        boolean complete = true;
        for (ObjectNode existing : lookup.selectReadable(Aggregator.API_SERVICES, "", "", "")) {
            String name = existing.path("metadata").path("name").asString("");
            ObjectNode wanted = missing.remove(name);
            if (!existing.path("metadata").path("labels").path(AUTOMANAGED).asString("").equals("true")) {
                continue;
            }
            if (wanted == null) {
                complete &= write(name, existing, false, () -> writer.delete(Aggregator.API_SERVICES, "", name));
            } else if (!wanted.path("spec").equals(existing.path("spec"))) {
                existing.set("spec", wanted.path("spec"));
                complete &= write(name, wanted, true, () -> writer.update(Aggregator.API_SERVICES, "", existing));
            }
        }
        for (Map.Entry<String, ObjectNode> wanted : missing.entrySet()) {
            complete &= write(wanted.getKey(), wanted.getValue(), true,
                    () -> writer.create(Aggregator.API_SERVICES, "", wanted.getValue()));
        }
        return complete;
    }

    /** Writes unless the stored CRDs contradict it, since this server may lag behind the one that wrote last. */
    private boolean write(String name, JsonNode apiService, boolean defined, Runnable write) {
        JsonNode spec = apiService.path("spec");
        return Isolated.run(log, "write APIService " + name + ", retrying", () -> {
            try {
                if (definitions.isDefined(spec.path("group").asString(""),
                        spec.path("version").asString("")) == defined) {
                    write.run();
                }
            } catch (StatusException e) {
                if (!HARMLESS.contains(e.status().reason())) {
                    throw e;
                }
            }
        });
    }

    private static ObjectNode apiService(String group, String version) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", "apiregistration.k8s.io/v1")
                .put("kind", "APIService");
        object.putObject("metadata").put("name", version + "." + group).putObject("labels").put(AUTOMANAGED, "true");
        object.putObject("spec").put("group", group).put("version", version)
                .put("groupPriorityMinimum", GROUP_PRIORITY).put("versionPriority", VERSION_PRIORITY);
        return object;
    }

    @Override
    public void close() {
        informer.close();
        loop.close();
    }
}
