package io.myriad.bench.rollout;

import java.util.List;
import java.util.Optional;
import java.util.Random;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Figure;
import io.myriad.bench.Requests;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Gives simulated Nodes what those of a production cluster have: a zone, and the 50 images that a kubelet reports, with
 * which a Node has about 15 kB. Nodes with a real kubelet are not changed, nor are existing zones and images.
 */
public final class ProductionNodes {
    public static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    /** Marks a changed Node. Its value names what was added: {@value #IMAGES}, {@value #ZONE}, or both. */
    private static final String ADDED_LABEL = "myriad.io/bench-added";
    private static final String IMAGES = "images";
    private static final String ZONE = "zone";
    private static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");
    private static final int PLATFORM_IMAGES = 17;
    private static final int APPLICATION_IMAGES = 33;
    private static final List<String> CONTAINERS = List.of("app", "proxy", "setup");
    private static final int DIGEST_BYTES = 32;
    private static final int WRITES_AT_A_TIME = 32;
    private static final ApiPath NODES = ApiPath.of(Resources.NODES);

    /** A Node, and whether a change concerns its images and its zone. */
    record Change(String node, boolean images, boolean zone) {
        /** Returns what a Node lacks. */
        static Change needed(ApiObject node) {
            boolean wanted = SimulatedNodes.isMarked(node.labels(), node.annotations())
                    && !node.labels().containsKey(ADDED_LABEL);
            return new Change(node.name(), wanted && node.content().path("status").path(IMAGES).isEmpty(),
                    wanted && !node.labels().containsKey(ZONE_LABEL));
        }

        /** Returns what a Node has been given. */
        static Change made(ApiObject node) {
            String added = node.labels().getOrDefault(ADDED_LABEL, "");
            return new Change(node.name(), added.contains(IMAGES), added.contains(ZONE));
        }

        /** Builds the merge patch for the Node at a position, which has the images of some of the applications. */
        ObjectNode patch(int position, int applications) {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            ObjectNode labels = patch.putObject("metadata").putObject("labels")
                    .put(ADDED_LABEL, images && zone ? IMAGES + "." + ZONE : images ? IMAGES : ZONE);
            if (zone) {
                labels.put(ZONE_LABEL, ZONES.get(position % ZONES.size()));
            }
            if (images) {
                addImages(patch.putObject("status").putArray(IMAGES), position, applications);
            }
            return patch;
        }

        /** Builds the merge patch that reverts {@link #patch}. */
        ObjectNode reversal() {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            ObjectNode labels = patch.putObject("metadata").putObject("labels").putNull(ADDED_LABEL);
            if (zone) {
                labels.putNull(ZONE_LABEL);
            }
            if (images) {
                patch.putObject("status").putNull(IMAGES);
            }
            return patch;
        }
    }

    private ProductionNodes() {}

    /** Changes the cluster's simulated Nodes, for a rollout of this number of applications. */
    static void prepare(ApiClient client, int applications) throws InterruptedException {
        List<Change> changes = Lists.all(client, NODES, Selection.ALL, Change::needed).stream()
                .filter(change -> change.images || change.zone).toList();
        Requests writes = new Requests(WRITES_AT_A_TIME);
        try (writes) {
            for (int i = 0; i < changes.size(); i++) {
                send(writes, client, changes.get(i).node, changes.get(i).patch(i, applications));
            }
        }
        writes.requireSuccess("adding images and a zone to a Node");
    }

    /** Removes what any run has added to Nodes. */
    public static void restore(ApiClient client) throws InterruptedException {
        boolean interrupted = Thread.interrupted(); // Clear the interrupt, which would abort the requests too.
        Requests writes = new Requests(WRITES_AT_A_TIME);
        try (writes) {
            for (Change change : Lists.all(client, NODES, new Selection(ADDED_LABEL, "", true), Change::made)) {
                send(writes, client, change.node, change.reversal());
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        writes.requireSuccess("removing the added images and zone from a Node");
    }

    /** A Node's status subresource also accepts labels. */
    private static void send(Requests writes, ApiClient client, String node, ObjectNode patch)
            throws InterruptedException {
        writes.send(() -> client.sendAsync(ApiRequest.of("PATCH", NODES.named(node).sub("status").text())
                .withBody(PatchType.MERGE.mediaType(), JsonWriter.write(patch)).withAccept(ApiRequest.PROTOBUF)));
    }

    /** Returns the size of the cluster's first Node. */
    static Optional<Figure> size(ApiClient client) {
        return client.list(NODES, Selection.METADATA, 1, "").items().stream().findFirst()
                .map(node -> size(client, node.name()));
    }

    /** Returns the size of a Node as protobuf. */
    public static Figure size(ApiClient client, String node) {
        return Figure.of("size of a Node", client.getAndDiscard(NODES.named(node).text(), ApiRequest.PROTOBUF) / 1e3,
                Figure.Unit.KILOBYTES);
    }

    /** Adds the images of the Node at a position: those that all Nodes have, and those of some applications. */
    public static void addImages(ArrayNode images, int position, int applications) {
        for (int i = 0; i < PLATFORM_IMAGES; i++) {
            String image = ".example.com/platform/node-agents/agent-" + i + ":v1." + i + ".0-build.20";
            addImage(images, "registry" + image, "mirror.eu-central" + image);
        }
        int choices = Math.max(applications * CONTAINERS.size(), APPLICATION_IMAGES);
        for (int i = 0; i < APPLICATION_IMAGES; i++) {
            int choice = (position * APPLICATION_IMAGES + i) % choices;
            addImage(images, ProductionApplication.image(choice / CONTAINERS.size(),
                    CONTAINERS.get(choice % CONTAINERS.size())));
        }
    }

    /** Adds an image under each of its tags, and under its digest in the repository of each. */
    private static void addImage(ArrayNode images, String... tags) {
        Random random = new Random(tags[0].hashCode());
        String digest = "@sha256:" + ProductionApplication.digits(random, DIGEST_BYTES);
        ObjectNode image = images.addObject();
        ArrayNode names = image.putArray("names");
        for (String tag : tags) {
            names.add(tag.substring(0, tag.lastIndexOf(':')) + digest).add(tag);
        }
        image.put("sizeBytes", random.nextInt(20_000_000, 400_000_000));
    }
}
