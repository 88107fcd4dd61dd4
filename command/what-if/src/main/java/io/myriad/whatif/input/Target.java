package io.myriad.whatif.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.importer.Importer;
import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Key;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.PoolSettings;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.ResourceSlices;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Originals;
import io.myriad.whatif.source.Source;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The cluster into which the revisions are deployed.
 *
 * @param defaultNodes whether the user has not described the nodes
 * @param hasObjects whether the user has given more than node pools
 */
public record Target(Source source, boolean defaultNodes, boolean hasObjects) {
    private static final String DEFAULT_POOLS = """
            apiVersion: config.myriad.io/v1alpha1
            kind: NodePools
            pools:
            - {name: default, count: 3, zones: 3, resources: {cpu: 256, memory: 1Ti, pods: 1000, ephemeral-storage: 4Ti}}
            """;
    private static final String DEFAULT_CLASS = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: myriad-default, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
            provisioner: simulated.myriad.io
            volumeBindingMode: WaitForFirstConsumer
            allowVolumeExpansion: true
            """;
    private static final Pattern POOLS_FILE = Pattern.compile("\\bkind\"?:\\s*[\"']?NodePools\\b");
    /** A larger file is a dump, and is not searched for pools. */
    private static final int POOLS_BYTES_MAX = 1 << 20;

    /**
     * Reads the values of {@code --cluster}. What they leave open is taken from the default target, unless they were
     * exported from a cluster.
     *
     * @param originals is offered each object
     * @param labels those of further kinds of default nodes
     */
    public static Target read(List<ImportSource> given, Originals originals,
            List<? extends Map<String, String>> labels, Progress progress)
            throws IOException, InterruptedException {
        List<ImportSource> sources = new ArrayList<>();
        List<ObjectNode> additions = new ArrayList<>();
        for (ImportSource source : given) {
            if (source instanceof ImportSource.Stored(Path path) && Files.isRegularFile(path)
                    && Files.size(path) < POOLS_BYTES_MAX
                    && POOLS_FILE.matcher(TextFile.readAscii(path)).find()) {
                additions.addAll(nodes(PoolSettings.read(path).pools()));
            } else {
                sources.add(source);
            }
        }
        Set<String> kinds = ConcurrentHashMap.newKeySet();
        AtomicBoolean exported = new AtomicBoolean();
        boolean hasPools = !additions.isEmpty();
        Copy copy = Importer.read(sources, progress, (object, _) -> {
            originals.offer(object);
            kinds.add(object.path("kind").stringValue(""));
            exported.compareAndSet(false, object.path("metadata").has("resourceVersion"));
        }, () -> {
            if (!sources.isEmpty() && kinds.stream().allMatch(String::isEmpty)) {
                throw new UserError("--cluster: " + sources.getFirst().arguments().getFirst() + " has no objects");
            }
            if (!hasPools && !kinds.contains(Key.NODE)) {
                additions.addAll(defaultNodes("default", Map.of()));
                for (int index = 0; index < labels.size(); index++) {
                    additions.addAll(defaultNodes("assumed-" + (index + 1), labels.get(index)));
                }
            }
            if (!exported.get() && !kinds.contains("StorageClass")) {
                additions.add(YamlReader.read(DEFAULT_CLASS.getBytes(UTF_8)));
            }
            return additions;
        });
        // The import has replaced the content of Helm's records, so Helm could not read them.
        copy.objects().ofKind("Secret").keySet().stream().filter(key -> key.name().startsWith("sh.helm.release.v1."))
                .forEach(copy.objects()::remove);
        if (copy.gaps().isModel()) {
            // The kubelet of a Node that looks simulated first waits for another simulator to claim it.
            copy.objects().ofKind(Key.NODE).keySet().forEach(key -> copy.objects().edit(key,
                    node -> node.withObjectProperty("status").withObjectProperty("nodeInfo")
                            .remove("containerRuntimeVersion")));
        }
        return new Target(new Source(copy, NodeInfo.POOL_LABELS), !hasPools && !kinds.contains(Key.NODE),
                !sources.isEmpty());
    }

    private static List<ObjectNode> defaultNodes(String pool, Map<String, String> labels) {
        String pools = DEFAULT_POOLS.replace("name: default", "name: " + pool);
        List<ObjectNode> nodes = nodes(NodePools.parse("the default target", pools, ClusterSize.defaultPool(0)));
        nodes.forEach(node -> labels.forEach(node.withObjectProperty("metadata").withObjectProperty("labels")::put));
        return nodes;
    }

    private static List<ObjectNode> nodes(NodePools pools) {
        List<ObjectNode> objects = new ArrayList<>();
        for (NodePool pool : pools.all()) {
            for (int index = 0; index < pool.count(); index++) {
                String name = pool.nodeName(index);
                ObjectNode node = new PoolNodes("").apply(pool, index, Manifest.newObject("v1", Key.NODE, name));
                // Without the pool's ownership, the simulator leaves the node alone.
                node.withObjectProperty("metadata").without("annotations").withObjectProperty("labels")
                        .put("kubernetes.io/hostname", name);
                objects.add(node);
                ResourceSlices.of(pool, name, "").forEach(slice -> {
                    slice.withObjectProperty("metadata").remove(List.of("labels", "ownerReferences"));
                    objects.add(slice);
                });
            }
        }
        return objects;
    }
}
