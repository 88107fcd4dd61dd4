package io.myriad.controller;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.controller.model.Samples;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The objects that controllers examine per pod do not grow with the number of applications in a namespace. The count
 * covers lookups in informers and the items of lists. Even one scan of the namespace's pods per application exceeds
 * the allowance for a varying number of syncs.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExaminedObjectsTest {
    private static final long SEED = Long.getLong("myriad.seed", 1);
    private static final int FEW = 4;
    private static final int MANY = 48;
    private static final int REPLICAS = 2;
    private static final double ALLOWANCE = 1.75;
    private static final String CONTAINERS = "'containers':[{'name':'c','image':'i'}]";

    enum Load {
        SERVICES, BUDGETS, QUOTAS, AUTOSCALERS, JOBS, STATEFUL_SETS, DAEMON_SETS
    }

    /** An application. Its selector also has a label that all applications share. */
    private record App(String namespace, String name, int number, String sharedKey) {
        String labels() {
            return "{'app':'" + name + "','" + sharedKey + "':'" + namespace + "'}";
        }

        String selector() {
            return "'selector':{'matchLabels':" + labels() + "}";
        }

        String template(String spec) {
            return "'template':{'metadata':{'labels':" + labels() + "},'spec':{" + CONTAINERS + spec + "}}";
        }
    }

    private final Map<Load, Double> amongFew = new EnumMap<>(Load.class);
    private ControlPlane plane;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        plane = new ControlPlane(directory, "--node-monitor-grace-period=2h", "--node-monitor-period=1h",
                "--horizontal-pod-autoscaler-sync-period=1h", "--controllers=*,-clusterrole-aggregation-controller");
        plane.start();
        for (Load load : Load.values()) {
            amongFew.put(load, examinedPerPod(load, FEW));
        }
    }

    @AfterAll
    void stop() {
        plane.close();
    }

    @ParameterizedTest
    @EnumSource
    void theCountPerPodDoesNotGrow(Load load) {
        assertThat(examinedPerPod(load, MANY)).as("seed %d", SEED).isPositive()
                .isLessThanOrEqualTo(amongFew.get(load) * ALLOWANCE);
    }

    /** Each recount lists its quota. The changes of another quota make the queue look at the advanced clock. */
    @Test
    void quotasWithoutChangesAreNotRecounted() {
        int quotas = 30;
        int periods = 20;
        create(Resources.NAMESPACES, "Namespace", "", "idle", "'spec':{}");
        for (int i = 0; i <= quotas; i++) {
            create(Resources.RESOURCE_QUOTAS, "ResourceQuota", "idle", "q" + i, "'spec':{'hard':{'pods':'0'}}");
            await(Resources.RESOURCE_QUOTAS, "idle", "q" + i, quota -> quota.path("status").has("used"));
        }
        long before = plane.lists("resourcequotas");
        for (int period = 1; period <= periods; period++) {
            plane.ahead(Duration.ofMinutes(1));
            String limit = Integer.toString(period);
            plane.client.patch(ApiPath.of(Resources.RESOURCE_QUOTAS).in("idle").named("q0"), PatchType.MERGE,
                    Samples.json("{'spec':{'hard':{'pods':'" + limit + "'}}}"));
            await(Resources.RESOURCE_QUOTAS, "idle", "q0",
                    quota -> quota.path("status").path("hard").path("pods").asString("").equals(limit));
        }
        assertThat(plane.lists("resourcequotas") - before).isBetween(periods - 1L, (long) quotas * periods / 3);
    }

    @Test
    void anAutoscalerSelectsItsPodsAgainOnlyAfterAChange() {
        int replicas = 40;
        App app = new App("scaled", "app", 0, "all");
        create(Resources.NAMESPACES, "Namespace", "", app.namespace, "'spec':{}");
        await(Resources.SERVICE_ACCOUNTS, app.namespace, "default", _ -> true);
        create(Resources.REPLICA_SETS, "ReplicaSet", app,
                "'replicas':" + replicas + "," + app.selector() + "," + app.template(""));
        await(Resources.REPLICA_SETS, app.namespace, app.name,
                set -> set.path("status").path("replicas").asInt(0) == replicas);
        create(Resources.HORIZONTAL_POD_AUTOSCALERS, "HorizontalPodAutoscaler", app,
                "'maxReplicas':99,'scaleTargetRef':{'apiVersion':'apps/v1','kind':'ReplicaSet','name':'app'}");
        long before = plane.examined();
        for (int sync = 0; sync < 20; sync++) {
            JsonNode changed = plane.client.patch(
                    ApiPath.of(Resources.HORIZONTAL_POD_AUTOSCALERS).in(app.namespace).named(app.name),
                    PatchType.MERGE, Samples.json("{'spec':{'maxReplicas':" + (100 + sync) + "}}"));
            await(Resources.HORIZONTAL_POD_AUTOSCALERS, app.namespace, app.name, autoscaler -> autoscaler.path("status")
                    .path("observedGeneration").asLong(0) == changed.path("metadata").path("generation").asLong());
        }
        assertThat(plane.examined() - before).isLessThan(10L * replicas);
    }

    private double examinedPerPod(Load load, int applications) {
        String namespace = load.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + applications;
        create(Resources.NAMESPACES, "Namespace", "", namespace, "'spec':{}");
        await(Resources.SERVICE_ACCOUNTS, namespace, "default", _ -> true);
        Random random = new Random(SEED);
        List<Runnable> outstanding = new ArrayList<>();
        long before = plane.examined();
        for (int i = 0; i < applications; i++) {
            // The shared label sorts before or after the application's own.
            Runnable done = deploy(load, new App(namespace, "app-" + i, i, random.nextBoolean() ? "all" : "part-of"));
            if (applications == FEW) {
                done.run(); // without batching, which could only lower the count
            } else {
                outstanding.add(done);
            }
        }
        outstanding.forEach(Runnable::run);
        return (double) (plane.examined() - before) / (applications * REPLICAS);
    }

    /** Creates an application, and returns the wait for its controllers. */
    private Runnable deploy(Load load, App app) {
        return switch (load) {
            case SERVICES -> service(app);
            case BUDGETS -> budget(app);
            case QUOTAS -> quota(app);
            case AUTOSCALERS -> autoscaler(app);
            case JOBS -> job(app);
            case STATEFUL_SETS -> statefulSet(app);
            case DAEMON_SETS -> daemonSet(app);
        };
    }

    private Runnable service(App app) {
        create(Resources.SERVICES, "Service", app, "'selector':" + app.labels() + ",'ports':[{'port':80}],"
                + "'publishNotReadyAddresses':true"); // or the controller would keep waiting for the pods' nodes
        pods(app);
        return () -> await(Resources.ENDPOINTS, app.namespace, app.name,
                endpoints -> endpoints.path("subsets").path(0).path("addresses").size() == REPLICAS);
    }

    private Runnable budget(App app) {
        create(Resources.POD_DISRUPTION_BUDGETS, "PodDisruptionBudget", app, app.selector() + ",'minAvailable':1");
        pods(app);
        return () -> awaitReplicas(Resources.POD_DISRUPTION_BUDGETS, app, "currentHealthy");
    }

    /** Raises the namespace's quota for each application, and waits for the recalculation. */
    private Runnable quota(App app) {
        String limit = Integer.toString((app.number + 1) * REPLICAS);
        String spec = "'spec':{'hard':{'pods':'" + limit + "'}}";
        if (app.number == 0) {
            create(Resources.RESOURCE_QUOTAS, "ResourceQuota", app.namespace, "all", spec);
        } else {
            plane.client.patch(ApiPath.of(Resources.RESOURCE_QUOTAS).in(app.namespace).named("all"), PatchType.MERGE,
                    Samples.json("{" + spec + "}"));
        }
        await(Resources.RESOURCE_QUOTAS, app.namespace, "all",
                quota -> quota.path("status").path("hard").path("pods").asString("").equals(limit));
        for (int i = 0; i < REPLICAS; i++) {
            String name = app.name + "-" + i;
            // Admission may not have seen the new limit yet.
            Await.until("admission of " + name, () -> admitted(app, name));
        }
        return () -> {};
    }

    private boolean admitted(App app, String name) {
        try {
            pod(app, name);
            return true;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    private Runnable autoscaler(App app) {
        create(Resources.DEPLOYMENTS, "Deployment", app,
                "'replicas':" + REPLICAS + "," + app.selector() + "," + app.template(""));
        awaitReplicas(Resources.DEPLOYMENTS, app, "replicas");
        create(Resources.HORIZONTAL_POD_AUTOSCALERS, "HorizontalPodAutoscaler", app,
                "'maxReplicas':9,'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'" + app.name
                        + "'}");
        return () -> awaitReplicas(Resources.HORIZONTAL_POD_AUTOSCALERS, app, "currentReplicas");
    }

    /** An orphan is beside each Job, since workloads look for pods to adopt, and orphans for workloads. */
    private Runnable job(App app) {
        pod(new App(app.namespace, "orphan-" + app.number, app.number, app.sharedKey), "orphan-" + app.number);
        create(Resources.JOBS, "Job", app, "'parallelism':" + REPLICAS + ",'manualSelector':true," + app.selector()
                + "," + app.template(",'restartPolicy':'Never'"));
        return () -> awaitReplicas(Resources.JOBS, app, "active");
    }

    private Runnable statefulSet(App app) {
        create(Resources.STATEFUL_SETS, "StatefulSet", app, "'replicas':" + REPLICAS
                + ",'podManagementPolicy':'Parallel'," + app.selector() + "," + app.template("")
                + ",'volumeClaimTemplates':[{'metadata':{'name':'data'},'spec':{'accessModes':['ReadWriteOnce'],"
                + "'resources':{'requests':{'storage':'1Gi'}}}}]");
        return () -> awaitReplicas(Resources.STATEFUL_SETS, app, "replicas");
    }

    /** Each DaemonSet has its own nodes. */
    private Runnable daemonSet(App app) {
        for (int i = 0; i < REPLICAS; i++) {
            plane.client.create(ApiPath.of(Resources.NODES), Samples.json("{'apiVersion':'v1','kind':'Node',"
                    + "'metadata':{'name':'" + app.namespace + app.name + "-" + i + "','labels':" + app.labels()
                    + "}}"));
        }
        create(Resources.DAEMON_SETS, "DaemonSet", app, app.selector() + ","
                + app.template(",'nodeSelector':" + app.labels() + ",'tolerations':[{'operator':'Exists'}]"));
        return () -> awaitReplicas(Resources.DAEMON_SETS, app, "currentNumberScheduled");
    }

    private void pods(App app) {
        for (int i = 0; i < REPLICAS; i++) {
            String name = app.name + "-" + i;
            pod(app, name);
            plane.client.patch(ApiPath.of(Resources.PODS).in(app.namespace).named(name).sub("status"), PatchType.MERGE,
                    Samples.json("{'status':{'phase':'Running','podIP':'10.1." + app.number + "." + (i + 1)
                            + "','conditions':[{'type':'Ready','status':'True'}]}}"));
        }
    }

    private void pod(App app, String name) {
        plane.client.create(ApiPath.of(Resources.PODS).in(app.namespace),
                Samples.json("{'apiVersion':'v1','kind':'Pod','metadata':{'name':'" + name + "','labels':"
                        + app.labels() + "},'spec':{" + CONTAINERS + "}}"));
    }

    private void create(GroupVersionResource resource, String kind, App app, String spec) {
        create(resource, kind, app.namespace, app.name, "'spec':{" + spec + "}");
    }

    private void create(GroupVersionResource resource, String kind, String namespace, String name, String content) {
        String group = resource.group().isEmpty() ? "" : resource.group() + "/";
        plane.client.create(ApiPath.of(resource).in(namespace), Samples.json("{'apiVersion':'" + group
                + resource.version() + "','kind':'" + kind + "','metadata':{'name':'" + name + "'}," + content + "}"));
    }

    private void awaitReplicas(GroupVersionResource resource, App app, String field) {
        await(resource, app.namespace, app.name, object -> object.path("status").path(field).asInt(0) == REPLICAS);
    }

    private void await(GroupVersionResource resource, String namespace, String name, Predicate<JsonNode> condition) {
        Await.until(resource + " " + namespace + "/" + name, () -> {
            JsonNode object = plane.client.find(ApiPath.of(resource).in(namespace).named(name));
            return object != null && condition.test(object);
        });
    }
}
