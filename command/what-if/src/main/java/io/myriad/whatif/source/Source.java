package io.myriad.whatif.source;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.schema.Schema;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.CopiedObjects;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.RemoteServers;
import io.myriad.importer.launch.ImportReport;
import io.myriad.model.simulation.Imported;
import io.myriad.model.simulation.NodeOutage;

/** The cluster before the change, as the importer has read it. Immutable. */
public final class Source {
    private static final Comparator<PodInfo> BY_SIZE = Comparator
            .comparingLong((PodInfo pod) -> pod.requests().amount("cpu"))
            .thenComparingLong(pod -> pod.requests().amount("memory"));
    private static final List<String> CONTROLLERS = List.of(Key.DEPLOYMENT, Key.REPLICA_SET, Key.STATEFUL_SET,
            Key.DAEMON_SET, Key.JOB, "ReplicationController");

    /** The kinds that a verdict looks up in the source. The state of workloads comes from the running copy. */
    private static final Set<String> INCLUDED = Set.of("Namespace", "Service", "ConfigMap", "Secret", "ServiceAccount",
            "PersistentVolumeClaim", "PriorityClass", "RuntimeClass");

    private final Copy copy;
    private final List<String> poolLabels;
    private final ClusterSnapshot snapshot;
    private final List<Webhook> webhooks;
    private final Map<ObjectKey, ServiceInfo> services;
    private final Set<Workload> withoutPods = new TreeSet<>();
    private final Set<Workload> unstarted = new TreeSet<>();

    /** @param poolLabels the labels that name a node's pool */
    public Source(Copy copy, List<String> poolLabels) {
        this.copy = copy;
        this.poolLabels = poolLabels;
        List<PodInfo> pods = objects(Key.POD).parallel().map(PodInfo::of).map(Source::asSimulated).toList();
        Map<Workload, Long> active = pods.stream().filter(PodInfo::isActive)
                .collect(Collectors.groupingBy(PodInfo::owner, Collectors.counting()));
        Set<Workload> owners = pods.stream().map(PodInfo::owner).collect(Collectors.toSet());
        List<ControllerInfo> controllers = CONTROLLERS.stream().flatMap(this::objects).map(object -> {
            ControllerInfo one = ControllerInfo.of(object);
            boolean createsPods = !one.id().kind().equals("Deployment");
            ObjectView status = Views.of(object).at("status");
            if (createsPods && !owners.contains(one.id()) && Stream.of("replicas", "currentNumberScheduled", "active")
                    .anyMatch(field -> status.at(field).integer() > 0)) {
                withoutPods.add(one.workload());
            }
            if (copy.gaps().isModel() && one.desired() > 0 && status.at("observedGeneration").integer() == 0) {
                unstarted.add(one.workload());
            }
            // The status may be older than the pods, or absent.
            return one.with(Math.clamp(one.desired() - active.getOrDefault(one.id(), 0L), 0, one.missing()),
                    one.failure());
        }).toList();
        this.snapshot = ClusterSnapshot.of(pods, objects(Key.NODE).map(this::asSimulated).toList(), controllers);
        pods.stream().map(snapshot::workload).forEach(unstarted::remove);
        this.webhooks = copy.registrations().stream().flatMap(Webhook::allOf).toList();
        this.services = objects("Service").map(ServiceInfo::of)
                .collect(Collectors.toUnmodifiableMap(ServiceInfo::key, service -> service));
    }

    /** Whether {@link #including} takes an object. */
    public static boolean isIncluded(JsonNode object) {
        return RemoteServers.isRegistration(object)
                || (INCLUDED.contains(Key.of(object).shortKind()) && Schema.builtin().kind(Key.kindOf(object)) != null);
    }

    /** Returns this cluster with further objects, as the API server has stored them. */
    public Source including(List<ObjectNode> stored) {
        CopiedObjects objects = fork();
        Map<Key, ObjectNode> registrations = new LinkedHashMap<>();
        Stream.concat(copy.registrations().stream(), stored.stream().filter(RemoteServers::isRegistration))
                .forEach(object -> registrations.put(Key.of(object), object));
        Set<Key> assumed = new HashSet<>(copy.assumed());
        stored.stream().filter(object -> !RemoteServers.isRegistration(object)).forEach(object -> {
            objects.put(object.deepCopy());
            assumed.remove(Key.of(object));
        });
        return new Source(new Copy(objects, copy.report(), copy.gaps(), List.copyOf(registrations.values()), assumed),
                poolLabels);
    }

    /** A scheduled pod without a complete status becomes ready in the copy. */
    private static PodInfo asSimulated(PodInfo pod) {
        return pod.held() || pod.node().isEmpty() || pod.phase() == PodInfo.Phase.ENDED
                ? pod
                : pod.with(PodInfo.Phase.READY, "");
    }

    /** A Node without conditions becomes ready in the copy. */
    private NodeInfo asSimulated(ApiObject object) {
        NodeInfo node = NodeInfo.of(object, poolLabels);
        NodeOutage outage = NodeOutage.of(Views.of(object));
        return new NodeInfo(node.name(), node.pool(), node.zone(), node.labels(), node.taints(), node.allocatable(),
                outage != NodeOutage.UNREACHABLE && outage != NodeOutage.NOT_READY, node.cordoned());
    }

    public ClusterSnapshot snapshot() {
        return snapshot;
    }

    public List<String> poolLabels() {
        return poolLabels;
    }

    public Gaps gaps() {
        return copy.gaps();
    }

    public ImportReport report() {
        return copy.report();
    }

    /** Returns the objects as an independent set that may be edited. */
    public CopiedObjects fork() {
        return copy.objects().fork();
    }

    public List<Webhook> webhooks() {
        return webhooks;
    }

    public Map<ObjectKey, ServiceInfo> services() {
        return services;
    }

    /** Returns the Service of each extension server, by the name of its APIService. */
    public Map<String, ObjectKey> apiServices() {
        return copy.registrations().stream().filter(object -> object.path("spec").hasNonNull("service"))
                .collect(Collectors.toMap(object -> Key.of(object).name(),
                        object -> Webhook.key(object.path("spec").path("service")), (first, last) -> last,
                        TreeMap::new));
    }

    /** Returns the workloads whose status counts pods, none of which was read. */
    public Set<Workload> withoutPods() {
        return Collections.unmodifiableSet(withoutPods);
    }

    /** Returns the largest active pod of each workload, among the selected ones. */
    public Map<Workload, PodInfo> largestPods(Predicate<PodInfo> selected) {
        return snapshot.pods().stream().filter(pod -> pod.isActive() && selected.test(pod))
                .collect(Collectors.toMap(snapshot::workload, pod -> pod, BinaryOperator.maxBy(BY_SIZE)));
    }

    /** Returns the objects of a kind in the form of {@link Key#kind}. */
    public Stream<ApiObject> objects(String kind) {
        return copy.objects().ofKind(kind).values().stream().map(value -> ApiObject.of(value.bytes()));
    }

    /** Returns an object, or an absent view. */
    public ObjectView view(String kind, String namespace, String name) {
        ObjectBytes value = copy.objects().get(new Key(kind, namespace, name));
        return value == null ? ObjectView.absent() : Views.of(ApiObject.of(value.bytes()));
    }

    /** Returns a pod, or an absent view if the copy has created it. */
    public ObjectView view(PodInfo pod) {
        return view(Key.POD, pod.key().namespace(), pod.key().name());
    }

    /** Returns a controller, or an absent view. */
    public ObjectView view(Workload controller) {
        Key key = key(controller);
        return isController(key.kind()) ? view(key.kind(), key.namespace(), key.name()) : ObjectView.absent();
    }

    /** Whether a kind in the form of {@link Key#kind} is one of Kubernetes' own that create pods. */
    public static boolean isController(String kind) {
        return CONTROLLERS.contains(kind);
    }

    /** Returns the key of a workload. Its kind has no group unless it is one of Kubernetes' controllers. */
    public static Key key(Workload workload) {
        return new Key(CONTROLLERS.stream().filter(kind -> kind.startsWith(workload.kind() + ".")).findFirst()
                .orElse(workload.kind()), workload.namespace(), workload.name());
    }

    /** Returns a mutable copy of a pod of {@link #snapshot}. */
    public ObjectNode tree(PodInfo pod) {
        return copy.objects().tree(new Key(Key.POD, pod.key().namespace(), pod.key().name()));
    }

    public Map<String, String> labels(String kind, String namespace, String name) {
        ObjectBytes value = copy.objects().get(new Key(kind, namespace, name));
        return value == null ? Map.of() : value.labels();
    }

    public Map<String, String> namespaceLabels(String namespace) {
        return labels("Namespace", "", namespace);
    }

    /** Whether the source lacks an object that it refers to, so that the copy has a placeholder with invented content. */
    public boolean isAssumed(Key key) {
        // A Secret of the source has the label because of its values, but its keys are real.
        return copy.assumed().contains(key)
                || (!key.kind().equals("Secret") && isPlaceholder(key.kind(), key.namespace(), key.name()));
    }

    /** Whether the source is an export with all objects of a kind, so that one that it lacks does not exist. */
    public boolean hasAll(String kind) {
        Gaps gaps = gaps();
        return !gaps.isModel() && gaps.wasRead(kind) && gaps.limitedTo().isEmpty()
                && gaps.all().stream().noneMatch(gap -> gap.kind().equals(kind));
    }

    /** Whether the real cluster certainly lacks the kinds of an API group that the copy lacks. */
    public boolean knowsKindsOf(String group) {
        return !group.contains(".") || Schema.builtin().groups().stream().anyMatch(one -> one.name().equals(group))
                || (hasAll(Key.DEFINITION)
                        && apiServices().keySet().stream().noneMatch(name -> name.endsWith("." + group)));
    }

    /** Whether the source itself has an object, rather than a placeholder. */
    public boolean has(Key key) {
        return copy.objects().has(key) && !isAssumed(key);
    }

    /** Returns the workloads that are only manifests: they want pods, have none, and have never had a status. */
    public Set<Workload> unstarted() {
        return Collections.unmodifiableSet(unstarted);
    }

    public boolean isPlaceholder(String kind, String namespace, String name) {
        return labels(kind, namespace, name).containsKey(Imported.PLACEHOLDER_LABEL);
    }
}
