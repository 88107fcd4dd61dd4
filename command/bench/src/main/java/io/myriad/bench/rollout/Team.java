package io.myriad.bench.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.StoredObjects;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;

/**
 * One team of the shape {@code company}: a namespace with a quota, fourteen Deployments of which the four largest have
 * autoscalers, two StatefulSets with claims, and a CronJob. All are {@link ProductionApplication}s except the last.
 */
record Team(StoredObjects objects, String namespace, int number) {
    private static final List<Integer> DEPLOYMENTS = List.of(80, 35, 20, 15, 10, 8, 6, 5, 4, 3, 3, 2, 2, 1);
    private static final List<Integer> STATEFUL_SETS = List.of(3, 3);
    private static final int AUTOSCALERS = 4;
    private static final int CRON_MINUTES = 10;
    static final int WORKLOADS = DEPLOYMENTS.size() + STATEFUL_SETS.size();
    static final int PODS = Stream.concat(DEPLOYMENTS.stream(), STATEFUL_SETS.stream()).mapToInt(Integer::intValue)
            .sum();

    /** An object and its collection. */
    record Creation(ApiPath collection, ObjectNode object) {}

    /** Returns the team's objects, each after those that it needs. */
    List<Creation> creations() {
        List<Creation> creations = new ArrayList<>();
        creations.add(new Creation(ApiPath.of(Resources.NAMESPACES), objects.object("v1", "Namespace", namespace)));
        creations.add(creation(Resources.RESOURCE_QUOTAS, quota()));
        for (int i = 0; i < WORKLOADS; i++) {
            application(i).dependencies().forEach((resource, object) -> creations.add(creation(resource, object)));
            creations.add(creation(resource(i), i < DEPLOYMENTS.size()
                    ? application(i).deployment(DEPLOYMENTS.get(i))
                    : application(i).statefulSet(STATEFUL_SETS.get(i - DEPLOYMENTS.size()))));
            if (i < AUTOSCALERS) {
                creations.add(
                        creation(Resources.HORIZONTAL_POD_AUTOSCALERS, application(i).autoscaler(DEPLOYMENTS.get(i))));
            }
        }
        creations.add(creation(Resources.CRON_JOBS, cronJob()));
        return creations;
    }

    /** Returns a volume for each claim of the StatefulSets, for clusters that do not provision any. */
    List<Creation> volumes() {
        return IntStream.range(DEPLOYMENTS.size(), WORKLOADS).boxed()
                .flatMap(i -> IntStream.range(0, STATEFUL_SETS.get(i - DEPLOYMENTS.size()))
                        .mapToObj(ordinal -> application(i).volume(namespace, ordinal)))
                .map(volume -> new Creation(ApiPath.of(Resources.PERSISTENT_VOLUMES), volume)).toList();
    }

    /** Returns the paths of the Deployments and StatefulSets. */
    List<ApiPath> workloads() {
        return IntStream.range(0, WORKLOADS).mapToObj(
                i -> ApiPath.of(resource(i)).in(namespace).named(StoredObjects.deploymentName(number * WORKLOADS + i)))
                .toList();
    }

    private static GroupVersionResource resource(int workload) {
        return workload < DEPLOYMENTS.size() ? Resources.DEPLOYMENTS : Resources.STATEFUL_SETS;
    }

    private ProductionApplication application(int workload) {
        return new ProductionApplication(objects, number * WORKLOADS + workload);
    }

    private Creation creation(GroupVersionResource resource, ObjectNode object) {
        return new Creation(ApiPath.of(resource).in(namespace), object);
    }

    private ObjectNode quota() {
        ObjectNode quota = objects.object("v1", "ResourceQuota", "team");
        quota.putObject("spec").putObject("hard").put("pods", Integer.toString(3 * PODS)).put("requests.cpu", "200")
                .put("requests.memory", "400Gi").put("services", "50").put("persistentvolumeclaims", "20");
        return quota;
    }

    private ObjectNode cronJob() {
        ObjectNode cronJob = objects.object("batch/v1", "CronJob", "report");
        ObjectNode pod = cronJob.putObject("spec")
                .put("schedule", number % CRON_MINUTES + "-59/" + CRON_MINUTES + " * * * *")
                .withObject("/jobTemplate/spec/template/spec").put("restartPolicy", "Never");
        ObjectNode container = pod.putArray("containers").addObject().put("name", "report").put("image", "busybox");
        container.putArray("command").add("true");
        container.putObject("resources").putObject("requests").put("cpu", "100m").put("memory", "64Mi");
        return cronJob;
    }
}
