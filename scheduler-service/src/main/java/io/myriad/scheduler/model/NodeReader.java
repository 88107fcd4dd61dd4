package io.myriad.scheduler.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.JsonNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.cache.DirectMappedCache;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Quantity;
import io.myriad.model.taint.Taint;

/** Converts API objects to {@link Node}s. */
public final class NodeReader {
    private static final int IMAGES_MAX = 65_536;
    private static final int ENCODED_IMAGES_MAX = 16_384;

    /** Interns images: most are on many nodes, and they are the largest part of a Node. */
    private final Cache<Node.Image, Node.Image> images = Caches.withMaximumSize(IMAGES_MAX);
    private final DirectMappedCache<Node.Image> byEncoding = new DirectMappedCache<>(ENCODED_IMAGES_MAX);

    /** Converts a node, which shares equal images with the others of this reader. */
    public Node readShared(ObjectView node) {
        return read(node, encoded -> encoded.shared(byEncoding, unknown -> images.get(image(unknown), first -> first)));
    }

    public static Node read(JsonNode node) {
        return read(ObjectView.of(node), NodeReader::image);
    }

    private static Node read(ObjectView node, Function<ObjectView, Node.Image> imageReader) {
        ObjectView metadata = node.at("metadata");
        ObjectView spec = node.at("spec");
        ObjectView status = node.at("status");
        Map<String, Quantity> allocatable = ResourceLists.read(status.at("allocatable").tree());
        long pods = ResourceLists.bytes(allocatable, ResourceLists.PODS);
        List<Node.Image> present = new ArrayList<>(0);
        status.at("images").forEach(image -> present.add(imageReader.apply(image)));
        return new Node(metadata.at("name").text(), PodReader.strings(metadata.at("labels").tree()), taints(spec),
                spec.at("unschedulable").flag(false), ResourceLists.resources(allocatable),
                (int) Math.min(pods, Integer.MAX_VALUE), present, Set.copyOf(texts(status.at("declaredFeatures"))));
    }

    private static List<Taint> taints(ObjectView spec) {
        List<Taint> taints = new ArrayList<>(0);
        spec.at("taints").forEach(taint -> taints.add(Taint.of(taint)));
        taints.removeIf(taint -> taint.effect() == Taint.Effect.UNKNOWN);
        return taints;
    }

    private static Node.Image image(ObjectView image) {
        return new Node.Image(texts(image.at("names")), image.at("sizeBytes").integer());
    }

    private static List<String> texts(ObjectView list) {
        List<String> texts = new ArrayList<>(0);
        list.forEach(element -> texts.add(element.text()));
        return texts;
    }
}
