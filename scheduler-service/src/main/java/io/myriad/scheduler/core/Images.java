package io.myriad.scheduler.core;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.scheduler.model.Node;

/** Tracks the container images on nodes, for the ImageLocality score. */
final class Images {
    /** An image name that some node has. */
    static final class Image {
        final long sizeBytes;
        int nodes;
        /** The IDs of the nodes that have it, in the first {@link #nodes} elements. */
        private int[] nodeIds = new int[1];
        /** The same IDs for lookups, or null until a pod needs it. Most images are of no pending pod. */
        @Nullable
        BitSet holders;

        Image(long sizeBytes) {
            this.sizeBytes = sizeBytes;
        }

        private void add(int node) {
            if (nodes == nodeIds.length) {
                nodeIds = Arrays.copyOf(nodeIds, 2 * nodes);
            }
            nodeIds[nodes++] = node;
            if (holders != null) {
                holders.set(node);
            }
        }

        private void remove(int node) {
            int index = 0;
            while (nodeIds[index] != node) {
                index++;
            }
            nodeIds[index] = nodeIds[--nodes];
            if (holders != null) {
                holders.clear(node);
            }
        }
    }

    private static final long MIN_BYTES = 23L * 1024 * 1024;
    private static final long MAX_BYTES_PER_CONTAINER = 1000L * 1024 * 1024;

    private final Map<String, Image> images = new HashMap<>();
    private long epoch;

    /** Returns a counter that changes whenever an image score may change. */
    long epoch() {
        return epoch;
    }

    /** Returns those of the named images that some node has. The result is valid until the epoch changes. */
    List<Image> known(List<String> names) {
        List<Image> known = names.stream().map(images::get).filter(Objects::nonNull).toList();
        for (Image image : known) {
            if (image.holders == null) {
                BitSet holders = new BitSet();
                Arrays.stream(image.nodeIds, 0, image.nodes).forEach(holders::set);
                image.holders = holders;
            }
        }
        return known;
    }

    /** Applies a change of a node, before its state has the new version. */
    void change(NodeState state, @Nullable Node after) {
        Node before = state.node;
        if (before != null && after != null && before.images().equals(after.images())) {
            return;
        }
        Set<String> old = names(before);
        Set<String> now = names(after);
        if (old.isEmpty() && now.isEmpty()) {
            return;
        }
        epoch++;
        if (after != null) {
            after.images().forEach(image -> image.names()
                    .forEach(name -> images.computeIfAbsent(name, added -> new Image(image.sizeBytes()))));
        }
        now.stream().filter(name -> !old.contains(name)).forEach(name -> of(name).add(state.id));
        old.stream().filter(name -> !now.contains(name)).forEach(name -> {
            of(name).remove(state.id);
            if (of(name).nodes == 0) {
                images.remove(name);
            }
        });
    }

    private Image of(String name) {
        Image image = images.get(name);
        if (image == null) {
            throw new IllegalStateException("image " + name + " is not known");
        }
        return image;
    }

    private static Set<String> names(@Nullable Node node) {
        if (node == null || node.images().isEmpty()) {
            return Set.of();
        }
        Set<String> names = new HashSet<>();
        node.images().forEach(image -> names.addAll(image.names()));
        return names;
    }

    /**
     * Returns a node's ImageLocality score, 0 to 100: the size of the pod's images that it has, scaled by the fraction
     * of nodes that have each, so that pods do not crowd onto one node.
     *
     * @param known the pod's images that some node has
     * @param wanted the number of all its images
     */
    static int score(NodeState node, List<Image> known, int wanted, int nodes) {
        long sum = 0;
        for (int i = 0; i < known.size(); i++) {
            Image image = known.get(i);
            if (image.holders != null && image.holders.get(node.id)) {
                sum += (long) (image.sizeBytes * ((double) image.nodes / nodes));
            }
        }
        long max = MAX_BYTES_PER_CONTAINER * wanted;
        long bounded = Math.clamp(sum, MIN_BYTES, max);
        return (int) (NodeScorer.MAX_SCORE * (bounded - MIN_BYTES) / (max - MIN_BYTES));
    }
}
