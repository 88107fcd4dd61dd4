package io.myriad.scheduler.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.model.taint.Taint;

/**
 * The fields of a Node that affect scheduling. Equal instances lead to the same decisions.
 *
 * @param unschedulable whether it is cordoned
 * @param allocatable its allocatable resources
 * @param allowedPods its allocatable number of pods
 * @param images the container images present on it
 * @param features its kubelet's declared features
 */
public record Node(String name, Map<String, String> labels, List<Taint> taints, boolean unschedulable,
        Resources allocatable, int allowedPods, List<Image> images, Set<String> features) {
    /**
     * An image on a node.
     *
     * @param names all its names, normalized
     */
    public record Image(List<String> names, long sizeBytes) {
        public Image {
            names = List.copyOf(names);
        }
    }

    public Node {
        labels = Map.copyOf(labels);
        taints = List.copyOf(taints);
        images = List.copyOf(images);
        features = Set.copyOf(features);
    }
}
