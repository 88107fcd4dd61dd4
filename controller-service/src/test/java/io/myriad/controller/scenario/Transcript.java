package io.myriad.controller.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;

/**
 * What a scenario has led to, as text: the order in which pods came and went, events, and all objects. What differs from run
 * to run (times, UIDs, hashes, random names) is replaced.
 */
final class Transcript {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final Pattern MINUTES = Pattern.compile("(?<=-)2\\d{7}(?=[-\"/ ,\\n]|$)");
    /** A template's hash in the name of a ReplicaSet that is gone. */
    private static final Pattern HASH = Pattern.compile("(?<=-)[bcdfghjklmnpqrstvwxz2456789]{8,10}\\b");
    /** Of the range that the API server of the tests has. */
    private static final Pattern CLUSTER_IP = Pattern.compile("\\b10\\.0\\.\\d+\\.\\d+\\b");
    /** Upstream lists the autoscalers that select the same pods in the iteration order of a Go map. */
    private static final Pattern AUTOSCALERS = Pattern.compile("(?<=more than one HPA \\(e\\.g\\. \\[)[^]]+");
    /** The first is missing here (docs/compatibility.md), the second depends on the number of nodes. */
    private static final List<String> IGNORED_ANNOTATIONS = List.of("endpoints.kubernetes.io/last-change-trigger-time",
            "node.alpha.kubernetes.io/ttl");
    /** Begins the message of an event that stands for several, which depends on time. */
    private static final String COMBINED = "(combined from similar events): ";
    /** Begins the name of the volume that admission adds to each pod. */
    private static final String TOKEN_VOLUME = "kube-api-access-";
    /** The random end of the names of generated pods, behind their owner's name and, for indexed Jobs, an index. */
    private static final String RANDOM = "(-\\d+)?-[bcdfghjklmnpqrstvwxz2456789]{5}\\b";
    private static final Set<String> HASH_LABELS = Set.of("pod-template-hash", "controller-revision-hash",
            "controller.kubernetes.io/hash");
    /** Made for every namespace. */
    private static final Set<String> USUAL = Set.of("kube-root-ca.crt", "default");
    private static final List<String> VOLATILE_METADATA = List.of("uid", "resourceVersion", "creationTimestamp",
            "managedFields", "selfLink", "namespace");
    /** What the API server, and not a controller, fills in. */
    private static final Map<String, String> POD_DEFAULTS = Map.of("dnsPolicy", "\"ClusterFirst\"", "schedulerName",
            "\"default-scheduler\"", "terminationGracePeriodSeconds", "30", "enableServiceLinks", "true",
            "preemptionPolicy", "\"PreemptLowerPriority\"", "priority", "0", "serviceAccount", "\"default\"",
            "serviceAccountName", "\"default\"", "securityContext", "{}", "restartPolicy", "\"Always\"");
    private static final Set<String> CONTAINER_DEFAULTS = Set.of("terminationMessagePath", "terminationMessagePolicy",
            "imagePullPolicy", "resources");

    /** The conditions of a pod that {@link Stage} sets. */
    static final List<String> REPORTED = List.of("Ready", "ContainersReady", "Initialized", "PodScheduled");

    private final ApiClient client;
    private final String namespace;
    private final Set<String> owners = new TreeSet<>();
    private final Set<String> hashes = new TreeSet<>();

    private Transcript(ApiClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    static String of(ApiClient client, String namespace, List<PodChanges.Change> changes) {
        return new Transcript(client, namespace).text(changes);
    }

    private String text(List<PodChanges.Change> changes) {
        List<String> lines = new ArrayList<>();
        for (Kind kind : Kind.ALL) {
            for (ApiObject item : client.list(kind.in(namespace), Selection.ALL, 0, "").items()) {
                ObjectNode object = item.copy();
                String name = object.path("metadata").path("name").asString();
                // Attachments have hashes as names.
                String owner = object.path("spec").path("source").path("persistentVolumeName").asString(name);
                boolean ours = kind.namespaced() || owner.equals(namespace) || owner.startsWith(namespace + "-");
                if (ours && !USUAL.contains(name)) {
                    lines.add(kind.name() + " " + name + " " + JSON.writeValueAsString(
                            JSON.treeToValue(cleaned(object), Object.class)));
                }
            }
        }
        Set<String> events = new TreeSet<>();
        for (ApiObject item : client.list(ApiPath.of(Resources.EVENTS).in(namespace), Selection.ALL, 0, "").items()) {
            JsonNode event = item.tree();
            JsonNode about = event.path("involvedObject");
            if (about.path("kind").asString().equals("Job")) {
                owners.add(about.path("name").asString()); // it may be gone
            }
            events.add("event " + event.path("type").asString() + " " + event.path("reason").asString() + " "
                    + about.path("kind").asString() + "/" + about.path("name").asString() + ": "
                    + event.path("message").asString().replace(COMBINED, ""));
        }
        // How often an event is reported depends on time.
        Set<String> reported = new TreeSet<>();
        events.forEach(event -> reported.add(withoutChance(event)));
        return "pods: " + order(changes) + "\n" + String.join("\n", reported) + "\n"
                + lines.stream().map(this::withoutChance).sorted().collect(Collectors.joining("\n")) + "\n";
    }

    /** Pods that came, or went, one after the other may have done so at the same time: they are sorted. */
    private String order(List<PodChanges.Change> changes) {
        List<String> groups = new ArrayList<>();
        List<String> group = new ArrayList<>();
        String verb = "";
        for (PodChanges.Change change : changes) {
            if (!change.verb().equals(verb) && !group.isEmpty()) {
                groups.add(verb + " " + String.join(" ", group.stream().sorted().toList()));
                group.clear();
            }
            verb = change.verb();
            group.add(withoutChance(change.pod()));
        }
        if (!group.isEmpty()) {
            groups.add(verb + " " + String.join(" ", group.stream().sorted().toList()));
        }
        return String.join(", ", groups);
    }

    private ObjectNode cleaned(ObjectNode object) {
        ObjectNode metadata = (ObjectNode) object.get("metadata");
        if (object.path("spec").has("template")) {
            owners.add(metadata.get("name").asString());
        }
        if (metadata.path("generateName").asString("").endsWith("-")) {
            String prefix = metadata.get("generateName").asString();
            owners.add(prefix.substring(0, prefix.length() - 1));
        }
        for (JsonNode labels : List.of(metadata.path("labels"),
                object.path("spec").path("selector").path("matchLabels"))) {
            HASH_LABELS.forEach(label -> {
                if (labels.has(label)) {
                    String value = labels.get(label).asString();
                    hashes.add(value.substring(value.lastIndexOf('-') + 1));
                }
            });
        }
        metadata.remove(VOLATILE_METADATA);
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove(IGNORED_ANNOTATIONS);
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
        metadata.path("ownerReferences").forEach(owner -> ((ObjectNode) owner).remove("uid"));
        if (metadata.has("ownerReferences")) {
            metadata.remove("generation"); // counts writes, and controllers combine changes that come together
            if (object.get("status") instanceof ObjectNode status) {
                status.remove("observedGeneration");
            }
        }
        if (object.get("endpoints") instanceof ArrayNode endpoints) {
            List<JsonNode> sorted = endpoints.valueStream().sorted(Comparator.comparing(JsonNode::toString)).toList();
            endpoints.removeAll().addAll(sorted); // upstream mirrors them in any order
        }
        if (object.path("spec").path("claimRef") instanceof ObjectNode claim) {
            claim.remove("resourceVersion");
        }
        object.remove(List.of("apiVersion", "kind"));
        if (object.path("spec").has("signerName")) {
            object.remove("spec"); // it never changes, and says with which certificate the test authenticated
        }
        if (object.path("status").has("certificate")) {
            ((ObjectNode) object.get("status")).put("certificate",
                    IssuedCertificate.describe(object.path("status").path("certificate").asString()));
        }
        if (object.path("spec").has("containers")) {
            withoutDefaults((ObjectNode) object.get("spec"));
            withoutReports(object.path("status"));
        } else if (object.path("spec").path("template").path("spec") instanceof ObjectNode pod) {
            withoutDefaults(pod);
        }
        return object;
    }

    private static void withoutDefaults(ObjectNode spec) {
        POD_DEFAULTS.forEach((field, value) -> {
            if (spec.path(field).toString().equals(value)) {
                spec.remove(field);
            }
        });
        drop(spec, "volumes", volume -> volume.path("name").asString("").startsWith(TOKEN_VOLUME));
        drop(spec, "tolerations", toleration -> toleration.path("tolerationSeconds").asInt(0) == 300);
        for (String containers : List.of("containers", "initContainers")) {
            for (JsonNode container : spec.path(containers)) {
                ((ObjectNode) container).remove(CONTAINER_DEFAULTS);
                drop((ObjectNode) container, "volumeMounts",
                        mount -> mount.path("name").asString("").startsWith(TOKEN_VOLUME));
            }
        }
    }

    /** What the scenario itself has reported. */
    private static void withoutReports(JsonNode status) {
        ((ObjectNode) status).remove(List.of("containerStatuses", "startTime", "qosClass"));
        drop((ObjectNode) status, "conditions", condition -> REPORTED.contains(condition.path("type").asString()));
    }

    private static void drop(ObjectNode object, String list, Predicate<JsonNode> unwanted) {
        if (object.get(list) instanceof ArrayNode elements) {
            elements.removeIf(unwanted);
            if (elements.isEmpty()) {
                object.remove(list);
            }
        }
    }

    private String withoutChance(String text) {
        String plain = text;
        for (String owner : owners) {
            plain = plain.replaceAll("\\b(" + Pattern.quote(owner) + ")" + RANDOM, "$1$2-*");
        }
        for (String hash : hashes) {
            plain = plain.replace(hash, "HASH");
        }
        plain = HASH.matcher(plain).replaceAll("HASH").replaceAll("(?<=HASH-)" + RANDOM.substring(RANDOM.indexOf('[')),
                "*");
        plain = CLUSTER_IP.matcher(plain).replaceAll("CLUSTER-IP");
        plain = AUTOSCALERS.matcher(plain).replaceAll(names -> Matcher
                .quoteReplacement(Arrays.stream(names.group().split(" ")).sorted().collect(Collectors.joining(" "))));
        plain = plain.replace(namespace, "$case");
        plain = UID.matcher(plain).replaceAll("UID");
        plain = TIME.matcher(plain).replaceAll("TIME");
        return MINUTES.matcher(plain).replaceAll("MINUTES");
    }
}
