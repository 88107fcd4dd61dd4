package io.myriad.whatif;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.patch.MergePatch;
import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.Notes;
import io.myriad.whatif.source.Source;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Builds a cluster of nodes with four CPUs, whose workloads are in the namespace shop. */
public final class Fixture {
    private static final String RUNNING = """
            {phase: Running, podIP: 192.0.2.1, startTime: '2026-01-01T00:00:00Z', conditions: [{type: Ready, status: '%s'}],
             containerStatuses: [{name: app, ready: %s, state: {running: {startedAt: '2026-01-01T00:00:00Z'}}}]}""";

    private final List<ObjectNode> objects = new ArrayList<>();
    private final Notes notes = new Notes();

    public Fixture() {
        add("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
    }

    public static ObjectNode yaml(String text) {
        return YamlReader.read(text.getBytes(UTF_8));
    }

    public Fixture add(String manifest) {
        objects.add(yaml(manifest));
        return this;
    }

    /** Merges fields into the objects of a kind whose names have a prefix. */
    public Fixture edit(String kind, String prefix, String fields) {
        objects.replaceAll(object -> Key.of(object).shortKind().equals(kind) && Key.of(object).name().startsWith(prefix)
                ? MergePatch.apply(object, yaml(fields)).asObject()
                : object);
        return this;
    }

    public Fixture without(String kind) {
        objects.removeIf(object -> Key.of(object).shortKind().equals(kind));
        return this;
    }

    /** Adds nodes of the pool main. The first letter of a name is the node's zone. */
    public Fixture nodes(String... names) {
        Stream.of(names).forEach(name -> add("""
                {apiVersion: v1, kind: Node, metadata: {name: %1$s, labels: {pool: main, kubernetes.io/hostname: %1$s,
                   topology.kubernetes.io/zone: "%2$s"}},
                 status: {capacity: {cpu: 4, memory: 16Gi, pods: 110}, conditions: [{type: Ready, status: 'True'}]}}"""
                .formatted(name, name.charAt(0))));
        return this;
    }

    public static String template(String name, int cpus, String spec) {
        return """
                {metadata: {labels: {app: %s}}, spec: {containers: [{name: app, image: app, resources: {requests: {cpu: %d}},
                 volumeMounts: []}], %s}}"""
                .formatted(name, cpus, spec);
    }

    public static String manifest(String kind, String name, int replicas, String template) {
        return """
                {apiVersion: apps/v1, kind: %1$s, metadata: {name: %2$s, namespace: shop, uid: %1$s-%2$s},
                 spec: {replicas: %3$d, selector: {matchLabels: {app: %2$s}}, template: %4$s}}"""
                .formatted(kind, name, replicas, template);
    }

    /** Adds a Deployment with a pod on each node. The import rebuilds its ReplicaSet. */
    public Fixture deployment(String name, int cpus, String spec, String... nodes) {
        add(manifest("Deployment", name, nodes.length, template(name, cpus, spec)));
        return pods("apps/v1", "ReplicaSet", name + "-abc", template(name, cpus, spec), nodes).edit("Pod",
                name + "-abc",
                "{metadata: {labels: {pod-template-hash: abc}}}");
    }

    /** Adds a StatefulSet whose pods each have a disk in their zone. */
    public Fixture statefulSet(String name, int cpus, String... nodes) {
        add(manifest("StatefulSet", name, nodes.length, template(name, cpus, "")));
        edit("StatefulSet", name, """
                {spec: {volumeClaimTemplates: [{metadata: {name: data},
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}""");
        pods("apps/v1", "StatefulSet", name, template(name, cpus, ""), nodes);
        for (int index = 0; index < nodes.length; index++) {
            String pod = name + "-" + index;
            edit("Pod", pod, """
                    {metadata: {labels: {controller-revision-hash: %s-abc, statefulset.kubernetes.io/pod-name: %s}},
                     spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-%2$s}}]}}""".formatted(name,
                    pod));
            disk("data-" + pod, NodeInfo.ZONE_LABEL, nodes[index].substring(0, 1));
        }
        return this;
    }

    /** Adds a bound claim, whose volume is tied to the nodes with a label. */
    public Fixture disk(String name, String key, String value) {
        return add("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %1$s, namespace: shop, uid: %1$s,
                   annotations: {pv.kubernetes.io/bind-completed: 'yes'}},
                 spec: {accessModes: [ReadWriteOnce], volumeName: %1$s, resources: {requests: {storage: 1Gi}}},
                 status: {phase: Bound}}""".formatted(name))
                .add("""
                        {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s}, status: {phase: Bound},
                         spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, claimRef: {namespace: shop, name: %1$s, uid: %1$s},
                           csi: {driver: disk.example.com, volumeHandle: %1$s},
                           nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %2$s, operator: In, values: ["%3$s"]}]}]}}}}"""
                        .formatted(name, key, value));
    }

    /** Adds the running pods of an owner, which are named after it. */
    public Fixture pods(String apiVersion, String kind, String owner, String template, String... nodes) {
        for (int index = 0; index < nodes.length; index++) {
            objects.add(MergePatch.apply(yaml(template), yaml("""
                    {apiVersion: v1, kind: Pod, metadata: {name: %3$s-%4$d, namespace: shop, uid: %3$s-%4$d,
                       ownerReferences: [{apiVersion: %1$s, kind: %2$s, name: %3$s, uid: %2$s-%3$s, controller: true}]},
                     spec: {nodeName: %5$s}, status: %6$s}""".formatted(apiVersion, kind, owner, index, nodes[index],
                    RUNNING.formatted("True", true)))).asObject());
        }
        return this;
    }

    /** Adds pods of an operator, and their custom resource. */
    public Fixture operator(String name, int cpus, String... nodes) {
        return add(
                """
                        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.example.com},
                         spec: {group: example.com, scope: Namespaced, names: {kind: Queue, plural: queues}, versions: [{name: v1,
                           served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""")
                .add("{apiVersion: example.com/v1, kind: Queue, metadata: {name: %1$s, namespace: shop, uid: Queue-%1$s}}"
                        .formatted(name))
                .pods("example.com/v1", "Queue", name, template(name, cpus, ""), nodes);
    }

    public Fixture staticPods(String name, String... nodes) {
        Stream.of(nodes)
                .forEach(node -> add(
                        """
                                {apiVersion: v1, kind: Pod, metadata: {name: %1$s-%2$s, namespace: kube-system,
                                   annotations: {kubernetes.io/config.mirror: abc}},
                                 spec: {nodeName: %2$s, containers: [{name: app, image: app, resources: {requests: {cpu: 1}}}]}, status: %3$s}"""
                                .formatted(name, node, RUNNING.formatted("True", true))));
        return this;
    }

    public Fixture failing(String pod) {
        return edit("Pod", pod, "{status: " + RUNNING.formatted("False", false) + "}");
    }

    public Fixture budget(String app, String limit) {
        return add("""
                {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %1$s, namespace: shop},
                 spec: {selector: {matchLabels: {app: %1$s}}, %2$s}}""".formatted(app, limit));
    }

    public Fixture service(String app) {
        return add("""
                {apiVersion: v1, kind: Service, metadata: {name: %1$s, namespace: shop},
                 spec: {selector: {app: %1$s}, ports: [{port: 443}]}}""".formatted(app));
    }

    /** Adds a fail-closed webhook for new pods, and its Service. */
    public Fixture webhook(String app, String fields) {
        return service(app)
                .add("""
                        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: %1$s},
                         webhooks: [{name: %1$s.example.com, clientConfig: {service: {namespace: shop, name: %1$s}},
                           rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}], %2$s}]}"""
                        .formatted(app, fields));
    }

    /** Makes the objects a dump of a cluster, which may lack some kinds. */
    public Fixture exported() {
        notes.coverage().exported();
        return this;
    }

    public Fixture gap(Gaps.Cause cause, String kind, String namespace) {
        notes.coverage().add(new Gaps.Gap(cause, kind, namespace, "", "dump.yaml:7"));
        return exported();
    }

    public Source source() {
        ClusterCopy copy = new ClusterCopy(notes, InstantSource.system(), new Random(1));
        objects.forEach(object -> copy.add(object.deepCopy(), "fixture"));
        return new Source(copy.finish(), NodeInfo.POOL_LABELS);
    }

    public String text() {
        return objects.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
    }
}
