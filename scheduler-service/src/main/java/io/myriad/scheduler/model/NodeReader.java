package io.myriad.scheduler.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.model.taint.Taint;

/** Converts API objects to {@link Node}s. */
public final class NodeReader {
    private static final int IMAGES_MAX = 65_536;

    /** Interns images: most are on many nodes, and they are the largest part of a Node. */
    private final Cache<Node.Image, Node.Image> images = Caches.withMaximumSize(IMAGES_MAX);

    /** Converts a node, which shares equal images with the others of this reader. */
    public Node readShared(JsonNode node) {
        return read(node, image -> images.get(image, first -> first));
    }

    public static Node read(JsonNode node) {
        return read(node, image -> image);
    }

    private static Node read(JsonNode node, UnaryOperator<Node.Image> share) {
        JsonNode spec = node.path("spec");
        JsonNode status = node.path("status");
        Map<String, Quantity> allocatable = ResourceLists.read(status.path("allocatable"));
        long pods = ResourceLists.bytes(allocatable, ResourceLists.PODS);
        return new Node(node.path("metadata").path("name").asString(""),
                PodReader.strings(node.path("metadata").path("labels")), taints(spec),
                spec.path("unschedulable").asBoolean(false), ResourceLists.resources(allocatable),
                (int) Math.min(pods, Integer.MAX_VALUE), images(status).stream().map(share).toList(),
                features(status));
    }

    private static List<Taint> taints(JsonNode spec) {
        List<Taint> taints = new ArrayList<>(0);
        ObjectView.of(spec).at("taints").forEach(taint -> taints.add(Taint.of(taint)));
        taints.removeIf(taint -> taint.effect() == Taint.Effect.UNKNOWN);
        return taints;
    }

    private static Set<String> features(JsonNode status) {
        Set<String> features = new HashSet<>(0);
        status.path("declaredFeatures").forEach(feature -> features.add(feature.asString("")));
        return features;
    }

    private static List<Node.Image> images(JsonNode status) {
        List<Node.Image> images = new ArrayList<>(0);
        for (JsonNode image : status.path("images")) {
            List<String> names = new ArrayList<>();
            image.path("names").forEach(name -> names.add(name.asString("")));
            images.add(new Node.Image(names, image.path("sizeBytes").asLong(0)));
        }
        return images;
    }
}
