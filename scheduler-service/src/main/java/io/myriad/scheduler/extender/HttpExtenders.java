package io.myriad.scheduler.extender;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.scheduler.config.ExtenderSettings;
import io.myriad.scheduler.core.ExtenderException;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.model.Pod;

/** Calls the configured extenders in order, with upstream's protocol ({@code k8s.io/kube-scheduler/extender/v1}). */
public final class HttpExtenders implements Extenders {
    private static final Logger log = LoggerFactory.getLogger(HttpExtenders.class);
    /** Scales extender scores (0 to 10) to the scheduler's range (0 to 100). */
    private static final int SCORE_FACTOR = 10;

    /** Supplies the full API objects that are sent to extenders. */
    public interface Objects {
        /** Returns the full Pod from the API server. */
        JsonNode pod(Pod pod);

        /** Returns the last observed Node, or null. */
        @Nullable
        JsonNode node(String name);
    }

    private interface Question<T> {
        T ask(HttpExtender extender);
    }

    private final List<HttpExtender> extenders = new ArrayList<>();
    private final Objects objects;
    private final ExecutorService binding = Executors.newVirtualThreadPerTaskExecutor();

    /** @throws IOException when a certificate or key cannot be used */
    public HttpExtenders(List<ExtenderSettings> settings, Objects objects) throws IOException {
        this.objects = objects;
        for (ExtenderSettings extender : settings) {
            extenders.add(new HttpExtender(extender));
        }
    }

    /** Calls an extender. Returns null if it fails and is ignorable. */
    private static <T> @Nullable T unlessIgnored(HttpExtender extender, Question<T> question) {
        try {
            return question.ask(extender);
        } catch (ExtenderException e) {
            if (!extender.settings.ignorable()) {
                throw e;
            }
            log.warn("Skipping extender {}, which may fail: {}", extender, e.getMessage());
            return null;
        }
    }

    // ---- nodes

    @Override
    public List<String> filter(Pod pod, List<String> nodes, Map<String, FailedNode> refusals) {
        List<String> left = nodes;
        for (HttpExtender extender : extenders) {
            if (!left.isEmpty() && !extender.settings.filter().isEmpty() && extender.isInterested(pod)) {
                List<String> asked = left;
                List<String> kept = unlessIgnored(extender, one -> filter(one, pod, asked, refusals));
                left = kept == null ? left : kept;
            }
        }
        return left;
    }

    private List<String> filter(HttpExtender extender, Pod pod, List<String> nodes, Map<String, FailedNode> refusals) {
        JsonNode answer = extender.send(extender.settings.filter(), about(extender, pod, nodes));
        String error = answer.path("Error").asString("");
        if (!error.isEmpty()) {
            throw new ExtenderException(error);
        }
        List<String> kept = new ArrayList<>();
        if (extender.settings.knowsNodes() && answer.path("NodeNames").isArray()) {
            answer.path("NodeNames").forEach(name -> kept.add(name.asString("")));
        } else {
            answer.at("/Nodes/items").forEach(node -> kept.add(node.at("/metadata/name").asString("")));
        }
        Set<String> known = new HashSet<>(nodes);
        for (String name : kept) {
            if (!known.contains(name)) {
                throw new ExtenderException("extender \"" + extender + "\" claims a filtered node \"" + name
                        + "\" which is not found in the input node list");
            }
        }
        answer.path("FailedNodes")
                .forEachEntry((name, why) -> refusals.put(name, new FailedNode(why.asString(""), false)));
        answer.path("FailedAndUnresolvableNodes")
                .forEachEntry((name, why) -> refusals.put(name, new FailedNode(why.asString(""), true)));
        return kept;
    }

    private ObjectNode about(HttpExtender extender, Pod pod, List<String> nodes) {
        ObjectNode question = JsonNodes.FACTORY.objectNode();
        question.set("Pod", objects.pod(pod));
        if (extender.settings.knowsNodes()) {
            ArrayNode names = question.putNull("Nodes").putArray("NodeNames");
            nodes.forEach(names::add);
        } else {
            ArrayNode items = question.putNull("NodeNames").putObject("Nodes").putArray("items");
            for (String name : nodes) {
                JsonNode node = objects.node(name);
                if (node != null) {
                    items.add(node);
                }
            }
        }
        return question;
    }

    @Override
    public Map<String, Long> scores(Pod pod, List<String> nodes) {
        Map<String, Long> scores = new HashMap<>();
        for (HttpExtender extender : extenders) {
            if (extender.settings.prioritize().isEmpty() || !extender.isInterested(pod)) {
                continue;
            }
            try {
                for (JsonNode one : extender.send(extender.settings.prioritize(), about(extender, pod, nodes))) {
                    scores.merge(one.path("Host").asString(""),
                            one.path("Score").asLong(0) * extender.settings.weight() * SCORE_FACTOR, Long::sum);
                }
            } catch (ExtenderException e) {
                log.warn("Extender {} gives no scores: {}", extender, e.getMessage()); // prioritize errors never fail the cycle
            }
        }
        return scores;
    }

    // ---- preemption

    @Override
    public Map<String, Victims> preempt(Pod pod, Map<String, Victims> candidates) {
        Map<String, Victims> left = candidates;
        for (HttpExtender extender : extenders) {
            if (!left.isEmpty() && !extender.settings.preempt().isEmpty() && extender.isInterested(pod)) {
                Map<String, Victims> asked = left;
                Map<String, Victims> answer = unlessIgnored(extender, one -> preempt(one, pod, asked));
                left = answer == null ? left : answer;
            }
        }
        return left;
    }

    private Map<String, Victims> preempt(HttpExtender extender, Pod pod, Map<String, Victims> candidates) {
        ObjectNode question = JsonNodes.FACTORY.objectNode();
        question.set("Pod", objects.pod(pod));
        boolean names = extender.settings.knowsNodes();
        ObjectNode byNode = question.putNull(names ? "NodeNameToVictims" : "NodeNameToMetaVictims")
                .putObject(names ? "NodeNameToMetaVictims" : "NodeNameToVictims");
        Map<String, Pod> pods = new HashMap<>();
        candidates.forEach((node, victims) -> {
            ObjectNode told = byNode.putObject(node).put("NumPDBViolations", victims.violations());
            ArrayNode list = told.putArray("Pods");
            for (Pod victim : victims.pods()) {
                pods.put(node + "/" + victim.uid(), victim);
                list.add(names ? JsonNodes.FACTORY.objectNode().put("UID", victim.uid()) : objects.pod(victim));
            }
        });
        Map<String, Victims> left = new HashMap<>();
        extender.send(extender.settings.preempt(), question).path("NodeNameToMetaVictims")
                .forEachEntry((node, victims) -> {
                    List<Pod> chosen = new ArrayList<>();
                    for (JsonNode one : victims.path("Pods")) {
                        Pod victim = pods.get(node + "/" + one.path("UID").asString(""));
                        if (victim == null) {
                            throw new ExtenderException("extender: " + extender + " claims to preempt pod (UID: "
                                    + one.path("UID").asString("") + ") on node: " + node
                                    + ", but the pod is not found on that node");
                        }
                        chosen.add(victim);
                    }
                    if (!chosen.isEmpty()) {
                        left.put(node, new Victims(chosen, victims.path("NumPDBViolations").asInt(0)));
                    } else if (!extender.settings.ignorable()) {
                        throw new ExtenderException("expected at least one victim pod on node \"" + node + "\"");
                    }
                });
        return left;
    }

    // ---- binding

    /**
     * Binds a pod through the extender that implements binding.
     *
     * @param defaultBinder used if no extender binds this pod, or if an ignorable one fails
     */
    public CompletableFuture<Void> bind(Pod pod, Supplier<CompletableFuture<Void>> defaultBinder) {
        for (HttpExtender extender : extenders) {
            if (!extender.settings.bind().isEmpty() && extender.isInterested(pod)) {
                return CompletableFuture.supplyAsync(() -> unlessIgnored(extender, one -> bind(one, pod)), binding)
                        .thenCompose(
                                done -> done == null ? defaultBinder.get() : CompletableFuture.completedFuture(null));
            }
        }
        return defaultBinder.get();
    }

    private static JsonNode bind(HttpExtender extender, Pod pod) {
        JsonNode answer = extender.send(extender.settings.bind(),
                JsonNodes.FACTORY.objectNode().put("PodName", pod.name()).put("PodNamespace", pod.namespace())
                        .put("PodUID", pod.uid()).put("Node", pod.node()));
        String error = answer.path("Error").asString("");
        if (!error.isEmpty()) {
            throw new ExtenderException(error);
        }
        return answer;
    }
}
