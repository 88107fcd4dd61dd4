package io.myriad.controller.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerIndex.ByLabels;
import io.myriad.control.informer.InformerIndex.BySelector;
import io.myriad.control.informer.InformerSpec;

/** The informers that controllers share. Controllers request them in their constructors, before the factory starts. */
public final class ClusterInformers {
    /** Indexes pods by controller UID. */
    public static final Index<Pod> PODS_BY_CONTROLLER = new Index<>("controller", (key, pod) -> controller(pod.meta()));
    public static final ByLabels<Pod> PODS_BY_LABELS = new ByLabels<>(pod -> pod.meta().labels());
    /** Indexes the pods that have no controller. */
    public static final ByLabels<Pod> ORPHAN_PODS = new ByLabels<>(pod -> orphanLabels(pod.meta()));
    public static final Index<Pod> PODS_BY_NODE = new Index<>("node",
            (key, pod) -> pod.nodeName().isEmpty() ? List.of() : List.of(pod.nodeName()));
    /** The only key of {@link #ENDING_PODS}. */
    public static final String ENDING = "ending";
    /** Indexes the pods that are finished or terminating. */
    public static final Index<Pod> ENDING_PODS = new Index<>("ending",
            (key, pod) -> pod.active() ? List.of() : List.of(ENDING));
    public static final ByLabels<Node> NODES_BY_LABELS = new ByLabels<>(node -> node.meta().labels());
    public static final Index<Pod> PODS_BY_NAMESPACE = Index.byNamespace();
    /** Indexes pods by {@code namespace/name} of their PersistentVolumeClaims. */
    public static final Index<Pod> PODS_BY_CLAIM = new Index<>("claim", (key, pod) -> pod.claims().isEmpty()
            ? List.of()
            : pod.claims().stream().map(use -> key.namespace() + "/" + use.claim()).toList());
    /** Indexes pods by {@code namespace/name} of their ResourceClaims. */
    public static final Index<Pod> PODS_BY_RESOURCE_CLAIM = new Index<>("resource-claim",
            (key, pod) -> pod.devices() == null
                    ? List.of()
                    : pod.devices().claimNames().stream().map(name -> key.namespace() + "/" + name).toList());
    /** Indexes pods by {@code namespace/name} of their ResourceClaimTemplates. */
    public static final Index<Pod> PODS_BY_RESOURCE_TEMPLATE = new Index<>("resource-template",
            (key, pod) -> pod.devices() == null
                    ? List.of()
                    : pod.devices().claims().stream().filter(ClaimingPod.Claim::isGenerated)
                            .map(claim -> key.namespace() + "/" + claim.template()).distinct().toList());
    /** Indexes workloads by controller UID. */
    public static final Index<CachedObject> WORKLOADS_BY_CONTROLLER = new Index<>("controller",
            (key, workload) -> controller(workload.meta()));
    /** Indexes the workloads and revisions that have no controller. */
    public static final ByLabels<CachedObject> ORPHANS = new ByLabels<>(object -> orphanLabels(object.meta()));
    /** Indexes workloads and PodDisruptionBudgets. */
    public static final BySelector<CachedObject> BY_SELECTOR = new BySelector<>(CachedObject::selector);
    public static final BySelector<Service> SERVICES_BY_SELECTOR = new BySelector<>(Service::selector);
    /** Indexes EndpointSlices by {@code namespace/name} of the Service in their service-name label. */
    public static final Index<CachedObject> SLICES_BY_SERVICE = new Index<>("service", (key, slice) -> {
        String service = slice.meta().labels().get("kubernetes.io/service-name");
        return service == null ? List.of() : List.of(key.namespace() + "/" + service);
    });

    /** Indexes unclaimed volumes by storage class name. */
    public static final Index<CachedVolume> FREE_VOLUMES_BY_CLASS = new Index<>("class",
            (key, volume) -> volume.fields().isFree() ? List.of(volume.fields().className()) : List.of());
    /** Indexes volumes by {@code namespace/name} of the claim in their {@code claimRef}. */
    public static final Index<CachedVolume> VOLUMES_BY_CLAIM = new Index<>("claim",
            (key, volume) -> volume.claim() == null ? List.of() : List.of(volume.claim().toString()));
    public static final Index<CachedVolume> VOLUMES_BY_ATTRIBUTES_CLASS = new Index<>("attributes-class",
            (key, volume) -> volume.fields().attributesClass().isEmpty()
                    ? List.of()
                    : List.of(volume.fields().attributesClass()));
    public static final Index<CachedClaim> CLAIMS_BY_ATTRIBUTES_CLASS = new Index<>("attributes-class",
            (key, claim) -> claim.fields().attributesClasses());

    /** Indexes unbound claims by storage class name, which is empty if they have none. */
    public static final Index<CachedClaim> UNBOUND_CLAIMS_BY_CLASS = new Index<>("class",
            (key, claim) -> claim.fields().phase().equals("Bound")
                    ? List.of()
                    : List.of(claim.fields().className()));

    private static final ScopedValue<List<Informer<?>>> REQUESTS = ScopedValue.newInstance();

    private final InformerFactory factory;
    private final MetaReader metadata = new MetaReader();
    private final PodReader podReader = new PodReader(metadata);
    private final InformerSpec<Pod> pods = InformerSpec.of(Resources.PODS, podReader)
            .indexed(PODS_BY_CONTROLLER, PODS_BY_NODE, PODS_BY_NAMESPACE, PODS_BY_LABELS, ORPHAN_PODS, PODS_BY_CLAIM,
                    PODS_BY_RESOURCE_CLAIM, PODS_BY_RESOURCE_TEMPLATE, ENDING_PODS);
    private final InformerSpec<CachedObject> replicaSets = workloads(Resources.REPLICA_SETS)
            .indexed(WORKLOADS_BY_CONTROLLER, BY_SELECTOR, ORPHANS);
    private final InformerSpec<CachedObject> replicationControllers = workloads(Resources.REPLICATION_CONTROLLERS);
    private final InformerSpec<CachedObject> deployments = workloads(Resources.DEPLOYMENTS);
    private final InformerSpec<CachedObject> statefulSets = workloads(Resources.STATEFUL_SETS);
    private final InformerSpec<CachedObject> daemonSets = workloads(Resources.DAEMON_SETS);
    private final InformerSpec<CachedObject> controllerRevisions = InformerSpec
            .of(Resources.CONTROLLER_REVISIONS, this::unselecting)
            .indexed(WORKLOADS_BY_CONTROLLER, ORPHANS);
    private final InformerSpec<CachedObject> horizontalPodAutoscalers = InformerSpec
            .of(Resources.HORIZONTAL_POD_AUTOSCALERS, this::unselecting);
    private final InformerSpec<CachedObject> jobs = workloads(Resources.JOBS);
    private final InformerSpec<CachedObject> cronJobs = InformerSpec.of(Resources.CRON_JOBS, this::unselecting);
    private final InformerSpec<CachedObject> clusterRoles = InformerSpec.of(Resources.CLUSTER_ROLES, this::unselecting);
    private final InformerSpec<Node> nodes = InformerSpec.of(Resources.NODES, new NodeReader(metadata))
            .indexed(NODES_BY_LABELS);
    private final InformerSpec<Service> services = InformerSpec.of(Resources.SERVICES, new ServiceReader(metadata))
            .indexed(SERVICES_BY_SELECTOR);
    private final InformerSpec<CachedObject> ingresses = InformerSpec.of(Resources.INGRESSES, this::unselecting);
    private final InformerSpec<CachedObject> endpoints = InformerSpec.of(Resources.ENDPOINTS, this::unselecting);
    private final InformerSpec<CachedObject> endpointSlices = InformerSpec
            .of(Resources.ENDPOINT_SLICES, this::unselecting)
            .indexed(SLICES_BY_SERVICE);
    private final InformerSpec<CachedObject> disruptionBudgets = InformerSpec
            .of(Resources.POD_DISRUPTION_BUDGETS, this::budget)
            .indexed(BY_SELECTOR);
    private final VolumeReader volumeReader = new VolumeReader(metadata);
    private final InformerSpec<CachedVolume> volumes = InformerSpec
            .of(Resources.PERSISTENT_VOLUMES, volumeReader::volume)
            .indexed(FREE_VOLUMES_BY_CLASS, VOLUMES_BY_CLAIM, VOLUMES_BY_ATTRIBUTES_CLASS);
    private final InformerSpec<CachedClaim> volumeClaims = InformerSpec
            .of(Resources.PERSISTENT_VOLUME_CLAIMS, volumeReader::claim)
            .indexed(CLAIMS_BY_ATTRIBUTES_CLASS, UNBOUND_CLAIMS_BY_CLASS);
    private final InformerSpec<CachedStorageClass> storageClasses = InformerSpec.of(Resources.STORAGE_CLASSES,
            volumeReader::storageClass);
    private final InformerSpec<CachedObject> volumeAttributesClasses = InformerSpec
            .of(Resources.VOLUME_ATTRIBUTES_CLASSES, this::unselecting);
    private final InformerSpec<NamespaceInfo> namespaces = InformerSpec.of(Resources.NAMESPACES, this::namespace);

    public ClusterInformers(InformerFactory factory) {
        this.factory = factory;
    }

    private static List<String> controller(ObjectMeta meta) {
        String controller = meta.controllerUid();
        return controller.isEmpty() ? List.of() : List.of(controller);
    }

    private static @Nullable Map<String, String> orphanLabels(ObjectMeta meta) {
        return meta.controllerUid().isEmpty() ? meta.labels() : null;
    }

    public Informer<Pod> pods() {
        return own(pods);
    }

    public Informer<CachedObject> replicaSets() {
        return own(replicaSets);
    }

    public Informer<CachedObject> replicationControllers() {
        return own(replicationControllers);
    }

    public Informer<CachedObject> deployments() {
        return own(deployments);
    }

    public Informer<CachedObject> statefulSets() {
        return own(statefulSets);
    }

    public Informer<CachedObject> daemonSets() {
        return own(daemonSets);
    }

    public Informer<CachedObject> controllerRevisions() {
        return own(controllerRevisions);
    }

    public Informer<CachedObject> horizontalPodAutoscalers() {
        return own(horizontalPodAutoscalers);
    }

    public Informer<CachedObject> jobs() {
        return own(jobs);
    }

    public Informer<CachedObject> cronJobs() {
        return own(cronJobs);
    }

    public Informer<CachedObject> clusterRoles() {
        return own(clusterRoles);
    }

    public Informer<Node> nodes() {
        return own(nodes);
    }

    public Informer<Service> services() {
        return own(services);
    }

    public Informer<CachedObject> ingresses() {
        return own(ingresses);
    }

    public Informer<CachedObject> endpoints() {
        return own(endpoints);
    }

    public Informer<CachedObject> endpointSlices() {
        return own(endpointSlices);
    }

    public Informer<NamespaceInfo> namespaces() {
        return own(namespaces);
    }

    public Informer<CachedObject> disruptionBudgets() {
        return own(disruptionBudgets);
    }

    public Informer<CachedVolume> volumes() {
        return own(volumes);
    }

    public Informer<CachedClaim> volumeClaims() {
        return own(volumeClaims);
    }

    public Informer<CachedStorageClass> storageClasses() {
        return own(storageClasses);
    }

    public Informer<CachedObject> volumeAttributesClasses() {
        return own(volumeAttributesClasses);
    }

    /** Converts a pod as the pod informer would. */
    public Pod read(ApiObject pod) {
        return podReader.extract(pod);
    }

    /** Creates an informer for the use of a single controller. */
    public <T> Informer<T> own(InformerSpec<T> spec) {
        Informer<T> informer = factory.informer(spec);
        if (REQUESTS.isBound()) {
            REQUESTS.get().add(informer);
        }
        return informer;
    }

    /** Runs the constructor of a controller, and adds each informer that it requests to a list. */
    public static <R> R reportingRequests(List<Informer<?>> requested,
            ScopedValue.CallableOp<R, IOException> constructor) throws IOException {
        return ScopedValue.where(REQUESTS, requested).call(constructor);
    }

    /** Returns a live view of the informers that the controller under construction requests, and so depends on. */
    public static List<Informer<?>> requested() {
        return REQUESTS.orElse(List.of());
    }

    /** Requests an informer that only triggers work, so that the controller also runs without it. */
    public static <T> Informer<T> asTrigger(Supplier<Informer<T>> request) {
        return ScopedValue.where(REQUESTS, new ArrayList<>()).call(request::get);
    }

    /** See {@link InformerFactory#rejected}. */
    public Set<Informer<?>> rejected() {
        return factory.rejected();
    }

    /** Whether the server rejects the initial list of a resource. */
    public boolean isRejected(String groupResource) {
        return factory.unsynced().stream()
                .anyMatch(unsynced -> unsynced.resource().equals(groupResource) && unsynced.rejection() != null);
    }

    /** Whether an informer has synced, and has caught up since its watch last failed. */
    public boolean isCurrent(Informer<?> informer) {
        return factory.isCurrent(informer);
    }

    /**
     * Whether some controller watches the full objects of a resource, in which case informers for partial objects share
     * that watch.
     */
    public boolean watchesWhole(GroupVersionResource resource) {
        return factory.watchesWhole(resource);
    }

    /** Starts the informers that were requested after the factory had started. */
    public void startNew() {
        factory.start();
    }

    /** Stops an informer created by {@link #own}. */
    public void stop(Informer<?> informer) {
        factory.stop(informer);
    }

    private CachedObject unselecting(ApiObject object) {
        return new CachedObject(metadata.read(object), LabelSelector.nothing(), object);
    }

    /** Reads a PodDisruptionBudget. Unlike a workload's, its empty selector selects every pod. */
    private CachedObject budget(ApiObject object) {
        return new CachedObject(metadata.read(object), LabelSelector.of(object.tree().path("spec").get("selector")),
                object);
    }

    private NamespaceInfo namespace(ApiObject object) {
        JsonNode tree = object.tree();
        List<String> finalizers = new ArrayList<>(1);
        tree.path("spec").path("finalizers").forEach(one -> finalizers.add(one.asString("")));
        return new NamespaceInfo(metadata.read(object),
                tree.path("status").path("phase").asString("Active").equals("Active"), List.copyOf(finalizers));
    }

    private InformerSpec<CachedObject> workloads(GroupVersionResource resource) {
        return InformerSpec.<CachedObject>of(resource,
                object -> new CachedObject(metadata.read(object), selector(object), object))
                .indexed(WORKLOADS_BY_CONTROLLER, BY_SELECTOR);
    }

    /**
     * Reads {@code spec.selector}: a label selector for most kinds, a plain map for ReplicationController and Service.
     */
    private static LabelSelector selector(ApiObject object) {
        JsonNode selector = object.view().at("spec").at("selector").tree();
        try {
            if (selector.isEmpty()) {
                return LabelSelector.nothing();
            }
            if (selector.has("matchLabels") || selector.has("matchExpressions")) {
                return LabelSelector.of(selector);
            }
            Map<String, String> labels = new HashMap<>();
            selector.properties().forEach(entry -> labels.put(entry.getKey(), entry.getValue().asString("")));
            return LabelSelector.ofLabels(labels);
        } catch (IllegalArgumentException | StatusException e) {
            return LabelSelector.nothing(); // validation rejects invalid selectors
        }
    }
}
