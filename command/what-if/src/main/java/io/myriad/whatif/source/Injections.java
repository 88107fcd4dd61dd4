package io.myriad.whatif.source;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.codec.ObjectView;
import io.myriad.importer.copy.Key;

/** Makes new pods like the running pods of their workload, in place of the mutating webhooks. Thread-safe. */
public final class Injections {
    private final Source source;
    private final Map<Workload, PodInfo> models;
    private final Map<Workload, Injection> injections = new ConcurrentHashMap<>();
    /** The labels that all pods of a workload have. */
    private final Map<Workload, Map<String, String>> sharedLabels = new HashMap<>();

    public Injections(Source source) {
        this.source = source;
        Map<Workload, ObjectView> owners = new HashMap<>();
        this.models = source.largestPods(pod -> isUpToDate(pod, owners.computeIfAbsent(pod.owner(), source::view)));
        ClusterSnapshot cluster = source.snapshot();
        cluster.pods().stream().filter(PodInfo::isActive)
                .forEach(
                        pod -> sharedLabels.computeIfAbsent(cluster.workload(pod), first -> new HashMap<>(pod.labels()))
                                .entrySet().retainAll(pod.labels().entrySet()));
    }

    /** Whether a pod was made from the template that its owner has now. */
    private static boolean isUpToDate(PodInfo pod, ObjectView owner) {
        boolean daemon = pod.owner().kind().equals("DaemonSet");
        String current = daemon
                ? owner.at("metadata").at("annotations").at("deprecated.daemonset.template.generation").text()
                : owner.at("status").at("updateRevision").text();
        return owner.isPresent() && (current.isEmpty() || current
                .equals(pod.labels().getOrDefault(daemon ? "pod-template-generation" : "controller-revision-hash",
                        current)));
    }

    /** Whether a running pod shows what the webhooks do to the pods of a workload. */
    public boolean isKnown(Workload workload) {
        return models.containsKey(workload);
    }

    /** Changes a new pod of a workload. */
    public void applyTo(Workload workload, ObjectNode pod) {
        PodInfo model = models.get(workload);
        if (model == null) {
            return;
        }
        ObjectView template = source.view(model.owner()).at("spec").at("template");
        injections.computeIfAbsent(workload,
                first -> new Injection(template.at("spec").tree(), source.tree(model).path("spec")))
                .applyTo(pod.withObjectProperty("spec"));
        // The pods of a StatefulSet may have labels of their own, such as their role in a database.
        Map<String, String> labels = workload.kind().equals("StatefulSet")
                ? source.labels(Key.POD, workload.namespace(), pod.path("metadata").path("name").asString(""))
                : sharedLabels.getOrDefault(workload, Map.of());
        ObjectView declared = template.at("metadata").at("labels");
        labels.forEach((key, value) -> {
            if (!declared.at(key).isPresent() && !StandIn.TOPOLOGY_LABELS.contains(key)
                    && !pod.path("metadata").path("labels").has(key)) {
                pod.withObjectProperty("metadata").withObjectProperty("labels").put(key, value);
            }
        });
    }
}
