package io.myriad.whatif.copy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.importer.copy.Key;
import io.myriad.local.client.Concurrently;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.DataReference;
import io.myriad.whatif.manifest.References;
import io.myriad.whatif.manifest.Trials;
import io.myriad.whatif.source.Source;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Asks the copy's API server whether it would admit the next pods of workloads. Thread-safe. */
record DryRuns(ApiClient client, WatchedCluster cluster, References references) {
    private static final String DRY_RUN = ApiRequest.query(Map.of("dryRun", "All"));
    private static final String RESTART = """
            {"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "now"}}}}}""";
    private static final Pattern POD_NAME = Pattern.compile("^pods \"[^\"]*\" is forbidden: ");

    /** Returns the workloads of the source for which admission refuses a pod like their running ones, whatever room there is. */
    Set<Workload> refusedWorkloads(Source source) throws InterruptedException {
        Set<String> overdrawn = overdrawn(source.objects("ResourceQuota"));
        Set<Workload> refused = ConcurrentHashMap.newKeySet();
        Concurrently.forEach(source.largestPods(pod -> pod.management() != PodInfo.Management.NODE).entrySet(),
                entry -> {
                    String namespace = entry.getKey().namespace();
                    refusal(namespace, Trials.podOf(source.tree(entry.getValue())), overdrawn.contains(namespace))
                            .ifPresent(cause -> refused.add(entry.getKey()));
                });
        return refused;
    }

    /** Returns the workloads of some namespaces whose next rollout or Job would fail. */
    List<Breakage> notReplaceable(ClusterSnapshot state, Predicate<String> namespaces) throws InterruptedException {
        Set<String> overdrawn = overdrawn(Lists.all(client, ApiPath.of(Resources.RESOURCE_QUOTAS), Selection.ALL,
                quota -> ApiObject.of(quota.copy())).stream());
        Map<Workload, PodInfo> samples = state.pods().stream()
                .filter(pod -> pod.isActive() && namespaces.test(pod.key().namespace())
                        && !Set.of("Pod", "Job", "Node").contains(pod.owner().kind()))
                .collect(Collectors.toMap(state::workload, pod -> pod, (first, other) -> first));
        Queue<Breakage> found = new ConcurrentLinkedQueue<>();
        BiConsumer<Workload, String> add = (workload, cause) -> found
                .add(new Breakage(Breakage.Kind.NOT_REPLACEABLE, workload, "", cause));
        Concurrently.forEach(samples.entrySet(), sample -> ofRollout(sample.getKey(), sample.getValue(),
                overdrawn.contains(sample.getKey().namespace()))
                .ifPresent(cause -> add.accept(sample.getKey(), cause)));
        Concurrently.forEach(Lists.all(client, ApiPath.of(Resources.CRON_JOBS), Selection.ALL, ApiObject::copy),
                cronJob -> {
                    Key key = Key.of(cronJob);
                    if (namespaces.test(key.namespace())) {
                        ofPod(key.namespace(), Trials.podOf(cronJob), true)
                                .ifPresent(cause -> add.accept(new Workload("CronJob", key.namespace(), key.name()),
                                        cause));
                    }
                });
        return List.copyOf(found);
    }

    private Optional<String> ofRollout(Workload workload, PodInfo sample, boolean overdrawn) {
        boolean surges;
        Optional<ApiPath> path = cluster.path(workload);
        try {
            surges = path.isPresent()
                    && Trials.needsSurge(client.send(ApiRequest.of("PATCH", path.get().text()).withQuery(DRY_RUN)
                            .withBody("application/merge-patch+json", RESTART.getBytes(UTF_8))).tree().path("spec"));
        } catch (StatusException e) {
            return Optional.of(cause(e));
        }
        ObjectNode pod = client.find(ApiPath.of(Resources.PODS).in(workload.namespace()).named(sample.key().name()));
        return pod == null ? Optional.empty() : ofPod(workload.namespace(), Trials.podOf(pod), surges || overdrawn);
    }

    private Optional<String> ofPod(String namespace, ObjectNode pod, boolean needsQuota) {
        return refusal(namespace, pod, needsQuota).or(() -> DataReference.allOf(namespace, pod).stream()
                .filter(reference -> references.isChecked(reference.object())
                        && !reference.isResolvedBy(data(reference.object())))
                .findFirst().map(reference -> reference + " is missing"));
    }

    private ObjectView data(Key key) {
        ObjectNode object = client
                .find(ApiPath.of(key.kind().equals("Secret") ? Resources.SECRETS : Resources.CONFIG_MAPS)
                        .in(key.namespace()).named(key.name()));
        return object == null ? ObjectView.absent() : ObjectView.of(object);
    }

    /** @param needsQuota false if the pod takes the share of the quotas that its predecessor had */
    private Optional<String> refusal(String namespace, ObjectNode pod, boolean needsQuota) {
        try {
            client.send(ApiRequest.of("POST", ApiPath.of(Resources.PODS).in(namespace).text()).withQuery(DRY_RUN)
                    .withBody(ApiRequest.JSON, JsonWriter.write(pod)));
            return Optional.empty();
        } catch (StatusException e) {
            return Optional.of(cause(e)).filter(cause -> needsQuota || !cause.contains("exceeded quota"));
        }
    }

    private static String cause(StatusException refusal) {
        return POD_NAME.matcher(refusal.status().message()).replaceFirst("");
    }

    /** Returns the namespaces in which more is used than a quota allows. */
    private static Set<String> overdrawn(Stream<ApiObject> quotas) {
        return quotas.filter(quota -> quota.tree().path("spec").path("hard").propertyStream()
                .anyMatch(limit -> Quantity
                        .parse(quota.tree().path("status").path("used").path(limit.getKey()).asString("0"))
                        .compareTo(Quantity.parse(limit.getValue().asString("0"))) > 0))
                .map(ApiObject::namespace).collect(Collectors.toSet());
    }
}
