package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelIndex;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.node.NodeModels;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.source.Source;
import io.myriad.whatif.source.Webhook;

/** Finds what the source lacks of the objects that a change depends on. */
final class UnreadObjects {
    private static final List<String> WEBHOOK_KINDS = List.of(
            "ValidatingWebhookConfiguration.admissionregistration.k8s.io",
            "MutatingWebhookConfiguration.admissionregistration.k8s.io");
    private static final List<String> POLICY_KINDS = Stream.of("Validating", "Mutating")
            .flatMap(type -> Stream.of("AdmissionPolicy", "AdmissionPolicyBinding")
                    .map(name -> type + name + ".admissionregistration.k8s.io"))
            .toList();
    private static final Set<String> CLUSTER_WIDE = Set.of("");
    /** A failed request of an unknown kind is one for a custom resource or an extension server. */
    private static final Set<Gaps.Cause> CAUSES_OF_ANY_KIND = Set.of(Gaps.Cause.LEFT_OUT, Gaps.Cause.SKIPPED_FILE);

    private final Source source;
    private final Footprint change;
    private final List<Doubt> doubts = new ArrayList<>();

    private UnreadObjects(Source source, Footprint change) {
        this.source = source;
        this.change = change;
    }

    static List<Doubt> of(Source source, Footprint change) {
        UnreadObjects unread = new UnreadObjects(source, change);
        if (change.changesAnything()) {
            unread.forAnyChange();
            unread.forDisplacedPods();
            unread.forReferences();
            unread.forVolumes();
            unread.forDevices();
            unread.forAppliedObjects();
            unread.forWebhookBackends();
        }
        return unread.doubts;
    }

    private void forAnyChange() {
        source.gaps().limitedTo().forEach(limit -> doubts.add(new Doubt(Unknown.Kind.ABSENT, limit)));
        gaps("", CLUSTER_WIDE, "they may have objects of any kind", _ -> false);
        if (change.needsRoom()) {
            need(Key.NODE, CLUSTER_WIDE, "they decide where pods fit");
            need(Key.POD, CLUSTER_WIDE, "they may have to move, and take up room");
            add(Unknown.Kind.ABSENT, "the pods of these workloads were not read", source.withoutPods().stream());
            if (seemsLimitedToNamespaces()) {
                doubts.add(new Doubt(Unknown.Kind.ABSENT, "the dump seems to have the pods of only some namespaces, as"
                        + " without kubectl's flag -A; the others may have to move, and take up room"));
            }
        }
    }

    /**
     * Real nodes, which alone report images, run system pods. {@code kubectl cluster-info dump} has these and one more
     * namespace by default, and no Namespace objects.
     */
    private boolean seemsLimitedToNamespaces() {
        Set<String> namespaces = source.snapshot().pods().stream().map(pod -> pod.key().namespace())
                .collect(Collectors.toSet());
        boolean hasSystemPods = namespaces.stream()
                .anyMatch(name -> name.equals("kube-system") || name.startsWith("openshift-"));
        return !source.gaps().isModel() && !namespaces.isEmpty()
                && (!hasSystemPods || (namespaces.size() <= 2 && !source.gaps().wasRead("Namespace")))
                && source.objects(Key.NODE).anyMatch(node -> !Views.of(node).at("status").at("images").isEmpty());
    }

    private void forDisplacedPods() {
        need("PodDisruptionBudget.policy", change.evictedIn(), "they may block the drain");
        Stream<PodInfo> daemons = source.snapshot().pods().stream().filter(pod -> change.addsNodes()
                && pod.owner().kind().equals("DaemonSet") && !source.snapshot().controllers().containsKey(pod.owner()));
        Stream.concat(daemons,
                change.displaced().stream().filter(pod -> pod.management() == PodInfo.Management.MISSING))
                .map(PodInfo::owner).distinct()
                .collect(Collectors.groupingBy(owner -> Source.key(owner).kind(), TreeMap::new, Collectors.toList()))
                .forEach((kind, owners) -> {
                    // Stand-ins replace the pods of an operator whether or not its custom resource was read.
                    if (Source.isController(kind)
                            && !gaps(kind, namespaces(owners.stream()), "they own pods that move", _ -> false)) {
                        add(Unknown.Kind.ABSENT, "the owners of pods that move or that new nodes need were not read",
                                owners.stream());
                    }
                });
    }

    /** A running pod outlives the objects that it was started with. The copy starts its replacement all the same. */
    private void forReferences() {
        Set<Key> applied = change.applied().stream().map(Simulator.Applied::key).collect(Collectors.toSet());
        add(Unknown.Kind.PLACEHOLDERS,
                "new pods need these objects, which are not among those of their kind that were read",
                change.newPods().entrySet().stream()
                        .flatMap(pod -> PodSpecs.requiredObjects(pod.getKey().namespace(), pod.getValue().path("spec"))
                                .stream())
                        .filter(key -> !source.gaps().isModel() && source.gaps().wasRead(key.kind())
                                && !applied.contains(key)
                                && (source.isPlaceholder(key.kind(), key.namespace(), key.name())
                                        || !source.view(key.kind(), key.namespace(), key.name()).isPresent())));
    }

    private void forVolumes() {
        List<ObjectKey> assumed = new ArrayList<>();
        Set<String> withNewClaims = new HashSet<>();
        boolean attaches = false;
        for (ObjectKey claim : change.claims()) {
            String volume = source.view(Key.CLAIM, claim.namespace(), claim.name()).at("spec").at("volumeName").text();
            if (volume.isEmpty()) {
                withNewClaims.add(claim.namespace());
            } else if (source.isPlaceholder(Key.VOLUME, "", volume)) {
                assumed.add(claim);
            } else {
                attaches |= source.view(Key.VOLUME, "", volume).at("spec").at("csi").isPresent();
            }
        }
        add(Unknown.Kind.PLACEHOLDERS, "the volumes of these claims were not read, and were assumed to be usable on"
                + " every node and in every zone", assumed.stream());
        if (attaches) {
            need(NodeModels.CSI_NODE, CLUSTER_WIDE, "they limit the volumes of a node");
        }
        if (!withNewClaims.isEmpty()) {
            Predicate<Workload> claimants = workloads(pod -> PodSpecs.claims(ObjectView.of(pod)).stream()
                    .anyMatch(claim -> withNewClaims.contains(claim.namespace())));
            need(Key.STORAGE_CLASS, CLUSTER_WIDE, "they decide where new volumes can be", claimants);
            need(Key.CLAIM, withNewClaims, "new pods use them", claimants);
        }
    }

    private void forDevices() {
        Predicate<Workload> claimants = workloads(pod -> !pod.path("spec").path("resourceClaims").isEmpty());
        Set<String> namespaces = namespaces(change.newPods().keySet().stream().filter(claimants));
        for (String kind : List.of("ResourceSlice", "DeviceClass", "ResourceClaim", "ResourceClaimTemplate")) {
            need(kind + ".resource.k8s.io", namespaces, "new pods claim devices", claimants);
        }
    }

    private void forAppliedObjects() {
        Set<String> growing = namespaces(change.rolledOut().stream());
        need("ResourceQuota", growing, "they may refuse new pods");
        need("LimitRange", growing, "they may enlarge or refuse new pods");
        need("HorizontalPodAutoscaler.autoscaling", namespaces(change.applied().stream()
                .filter(Simulator.Applied::resized).map(Footprint::workload)),
                "they may override the number of replicas");
        if (!source.gaps().isModel()) {
            add(Unknown.Kind.PLACEHOLDERS,
                    "the labels of these Namespaces, such as their Pod Security level, were not read",
                    growing.stream().filter(name -> source.isPlaceholder("Namespace", "", name)));
        }
        for (Simulator.Applied object : change.applied()) {
            if (object.created() && (Source.isController(object.key().kind())
                    || source.webhooks().stream()
                            .anyMatch(webhook -> UnsimulatedBehavior.isCalled(source, webhook, object)))
                    && !object.key().kind().equals("Secret")) {
                need(object.key().kind(), Set.of(object.key().namespace()), "the applied objects may exist already");
            }
        }
        // Few dumps have these kinds and few clusters use them, so only a failure to read them counts.
        if (!change.applied().isEmpty()) {
            Stream.concat(POLICY_KINDS.stream(), WEBHOOK_KINDS.stream())
                    .forEach(
                            kind -> gaps(kind, CLUSTER_WIDE, "they may change or refuse the applied objects",
                                    _ -> false));
        }
    }

    private void forWebhookBackends() {
        ClusterSnapshot cluster = source.snapshot();
        LabelIndex<ObjectKey> interrupted = new LabelIndex<>();
        change.displaced().stream().filter(pod -> change.interrupted().contains(cluster.workload(pod)))
                .forEach(pod -> interrupted.add(pod.key().namespace(), pod.labels(), pod.key()));
        Remark.about("one of them may depend on a Service that loses all its endpoints for a while",
                source.services().values().stream().filter(service -> service.mayServeWebhook()
                        && !interrupted.selectedBy(service.key().namespace(), service.selector()).isEmpty())
                        .map(ServiceInfo::key))
                .ifPresent(why -> WEBHOOK_KINDS.forEach(kind -> need(kind, CLUSTER_WIDE, why.toString())));
        add(Unknown.Kind.ABSENT, "the Services of these fail-closed webhooks for new pods were not found",
                source.webhooks().stream().filter(webhook -> webhook.failClosed() && webhook.service() != null
                        && !source.services().containsKey(webhook.service())
                        && UnsimulatedBehavior.matchedWorkloads(source, change, webhook).findAny().isPresent())
                        .map(Webhook::name));
    }

    private Predicate<Workload> workloads(Predicate<JsonNode> newPod) {
        return workload -> Optional.ofNullable(change.newPods().get(workload)).filter(newPod).isPresent();
    }

    private static Set<String> namespaces(Stream<Workload> workloads) {
        return workloads.map(Workload::namespace).collect(Collectors.toSet());
    }

    private void need(String kind, Set<String> namespaces, String why) {
        need(kind, namespaces, why, _ -> false);
    }

    /** Requires that all objects of a kind were read in some namespaces. */
    private void need(String kind, Set<String> namespaces, String why, Predicate<Workload> explains) {
        if (!namespaces.isEmpty() && !gaps(kind, namespaces, why, explains) && !source.gaps().wasRead(kind)) {
            doubts.add(new Doubt(Unknown.Kind.ABSENT, "the dump has no " + plural(kind) + "; " + why, explains));
        }
    }

    /** Adds the recorded gaps of a kind, and returns whether there are any. */
    private boolean gaps(String kind, Set<String> namespaces, String why, Predicate<Workload> explains) {
        Map<Gaps.Cause, List<Gaps.Gap>> byCause = source.gaps().all().stream().filter(gap -> gap.kind().equals(kind)
                && (!kind.isEmpty() || CAUSES_OF_ANY_KIND.contains(gap.cause()))
                && (gap.namespace().isEmpty() || namespaces.contains("") || namespaces.contains(gap.namespace())))
                .collect(Collectors.groupingBy(Gaps.Gap::cause, TreeMap::new, Collectors.toList()));
        byCause.forEach((cause, gaps) -> {
            String details = " (" + Remark.examples(gaps.stream().map(Gaps.Gap::detail)) + "); " + why;
            doubts.add(switch (cause) {
                case FORBIDDEN ->
                    new Doubt(Unknown.Kind.FORBIDDEN, "no permission to list " + plural(kind) + "; " + why,
                            explains);
                case UNAVAILABLE -> new Doubt(Unknown.Kind.ABSENT, plural(kind) + " could not be listed" + details,
                        explains);
                case LEFT_OUT -> new Doubt(Unknown.Kind.LEFT_OUT, plural(kind) + " were left out" + details, explains);
                case SKIPPED_FILE ->
                    new Doubt(Unknown.Kind.LEFT_OUT, "files with " + plural(kind) + " were skipped" + details,
                            explains);
            });
        });
        return !byCause.isEmpty();
    }

    private static String plural(String kind) {
        String name = kind.isEmpty() ? "object" : new Key(kind, "", "").shortKind();
        return name.endsWith("y")
                ? name.substring(0, name.length() - 1) + "ies"
                : name + (name.endsWith("s") ? "es" : "s");
    }

    private void add(Unknown.Kind kind, String text, Stream<?> things) {
        Remark.about(text, things).ifPresent(message -> doubts.add(new Doubt(kind, message)));
    }
}
