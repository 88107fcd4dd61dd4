package io.myriad.hollow.preflight;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/** The volumes that a kubelet cannot set up, whatever objects exist. */
public final class VolumeChecks {
    /** The volume types without a plugin or a migration to CSI, with the minor version that removed them. */
    private static final Map<String, Integer> REMOVED = Map.of("photonPersistentDisk", 16, "scaleIO", 22, "flocker", 25,
            "quobyte", 25, "storageos", 25, "glusterfs", 26, "cephfs", 31, "rbd", 31);
    private static final int GIT_REPO_DISABLED = 33;
    private static final int FILE_NAME_LENGTH_MAX = 255;
    /** The service account's volume is a tmpfs of the size of the pod's limit, and its three files need a page each. */
    private static final int TWO_PAGES = 8_192;
    /** Its name without the random suffix, since replicas share a message. */
    private static final String TOKEN_VOLUME = "kube-api-access";
    private static final String HUGE_PAGES = "HugePages";
    private static final String HUGE_PAGES_RESOURCE = "hugepages-";

    private final PodLayout pod;
    private final long memoryLimit;
    private final Set<Long> pageSizes;

    VolumeChecks(PodLayout pod) {
        this.pod = pod;
        this.memoryLimit = SandboxChecks.memoryLimit(pod);
        this.pageSizes = Stream.concat(Stream.of(pod.spec), pod.containers())
                .flatMap(one -> one.path("resources").path("requests").propertyNames().stream())
                .filter(name -> name.startsWith(HUGE_PAGES_RESOURCE)).map(VolumeChecks::pageSize)
                .collect(Collectors.toSet());
    }

    /** Returns the kubelet's message for a volume whose plugin fails. */
    public static String setUpFailed(String volume, String problem) {
        return "MountVolume.SetUp failed for volume \"" + volume + "\" : " + problem;
    }

    /** Returns the kubelet's message for a volume that it cannot hand to a plugin. */
    public static String notProcessed(String volume, String problem) {
        return "Unable to attach or mount volumes: unmounted volumes=[" + volume
                + "], unattached volumes=[], failed to process volumes=[" + volume + "]: " + problem;
    }

    Stream<PodChecks.Obstacle> obstacles() {
        return pod.spec.path("volumes").valueStream()
                .filter(volume -> pod.mountCount(volume.path("name").asString("")) > 0)
                .flatMap(volume -> Stream.ofNullable(check(volume)));
    }

    private PodChecks.@Nullable Obstacle check(JsonNode volume) {
        String name = volume.path("name").asString("");
        for (String type : volume.propertyNames()) {
            Integer since = REMOVED.get(type);
            if (since != null) {
                return PodChecks.Obstacle.ofVolume(notProcessed(name,
                        "failed to get Plugin from volumeSpec for volume \"" + name
                                + "\" err=no volume plugin matched"),
                        since);
            }
        }
        if (volume.has("gitRepo")) {
            return PodChecks.Obstacle.ofVolume(
                    setUpFailed(name, "git-repo volume plugin has been disabled; if necessary,"
                            + " it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`"),
                    GIT_REPO_DISABLED);
        }
        if (name.startsWith(TOKEN_VOLUME) && memoryLimit > 0 && memoryLimit <= TWO_PAGES) {
            return PodChecks.Obstacle.ofVolume(setUpFailed(TOKEN_VOLUME, "write " + Refusal.POD_DIRECTORY
                    + "/volumes/kubernetes.io~projected/" + TOKEN_VOLUME + "/..data/token: no space left on device"),
                    0);
        }
        String problem = volume.has("emptyDir")
                ? medium(volume.path("emptyDir").path("medium").asString(""))
                : items(volume);
        return problem.isEmpty() ? null : PodChecks.Obstacle.ofVolume(setUpFailed(name, problem), 0);
    }

    private String medium(String medium) {
        boolean anySize = medium.equals(HUGE_PAGES);
        if (!anySize && !medium.startsWith(HUGE_PAGES + "-")) {
            return medium.isEmpty() || medium.equals("Memory") ? "" : "unknown storage medium " + Refusal.quote(medium);
        }
        if (anySize && pageSizes.size() > 1) {
            return "medium: " + medium + " can't be used if container requests multiple huge page sizes";
        }
        return (anySize ? pageSizes.isEmpty() : !pageSizes.contains(pageSize(medium)))
                ? "medium " + medium + ": hugePages storage requested, but there is no resource request for huge pages"
                : "";
    }

    /** Returns the size in the name of a medium or resource, or 0 if it is invalid. */
    private static long pageSize(String name) {
        try {
            return Quantity.parse(name.substring(name.indexOf('-') + 1)).value();
        } catch (IllegalArgumentException e) {
            return 0;
        }
    }

    private String items(JsonNode volume) {
        return volume.findValues("items").stream().flatMap(JsonNode::valueStream).map(this::item)
                .filter(problem -> !problem.isEmpty()).findFirst().orElse("");
    }

    private String item(JsonNode item) {
        return Stream.of(item.path("path").asString("").split("/", -1))
                .anyMatch(name -> name.length() > FILE_NAME_LENGTH_MAX)
                        ? "invalid path: filenames must be less than or equal to " + FILE_NAME_LENGTH_MAX
                                + " characters"
                        : pod.unknownContainer(item);
    }
}
