package io.myriad.hollow.preflight;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.interpreter.shell.file.FilePaths;

/** The files of a container before it starts, as far as its mounts and the name of its image tell. */
final class ContainerFiles {
    /** Linux's limit. Nothing is known about longer paths. */
    static final int PATH_LENGTH_MAX = 4_096;
    static final String HOSTS = "/etc/hosts";
    private static final Set<String> RUNTIME_FILES = Set.of(HOSTS, "/etc/hostname", "/etc/resolv.conf");
    /** The kubelet's plugins for volumes whose contents are known, by the field of the volume. */
    private static final Map<String, String> PLUGINS = Map.of("emptyDir", "empty-dir", "configMap", "configmap",
            "secret", "secret", "downwardAPI", "downward-api", "projected", "projected");

    /**
     * An entry of {@code volumeMounts}.
     *
     * @param plugin the volume's plugin, or empty if the mounted contents are unknown
     */
    record Mount(int index, String path, String volume, String subPath, String plugin, boolean readOnly) {
        /** Whether the kubelet fills the volume from API objects, which makes it read-only. */
        boolean isProjected() {
            return !plugin.isEmpty() && !plugin.equals("empty-dir");
        }
    }

    final JsonNode container;
    final boolean isBusybox;
    private final PodLayout pod;
    private final ContainerValues values;
    private final NavigableMap<String, Mount> mounts = new TreeMap<>();

    ContainerFiles(PodLayout pod, JsonNode container, ContainerValues values) {
        this.pod = pod;
        this.container = container;
        this.values = values;
        this.isBusybox = Image.isOfficialBusybox(container);
        int index = 0;
        for (JsonNode mount : container.path("volumeMounts")) {
            if (mount.path("mountPath").asString("").isEmpty()) {
                continue;
            }
            String path = FilePaths.absolute("/", mount.path("mountPath").asString(""));
            String volume = mount.path("name").asString("");
            String plugin = mount.has("subPathExpr")
                    ? ""
                    : pod.volume(volume).propertyNames().stream()
                            .map(field -> PLUGINS.getOrDefault(field, "")).collect(Collectors.joining());
            mounts.put(path, new Mount(index++, path, volume, mount.path("subPath").asString(""), plugin,
                    mount.path("readOnly").asBoolean(false)));
        }
    }

    /** Returns the mounts, outer ones first. */
    Collection<Mount> mounts() {
        return mounts.values();
    }

    /** Returns the innermost mount at or above a normalized path, or null if the path belongs to the image. */
    @Nullable
    Mount mountOf(String path) {
        for (int end = Math.min(path.length(), PATH_LENGTH_MAX); end > 0; end = path.lastIndexOf('/', end - 1)) {
            Mount mount = mounts.get(path.substring(0, end));
            if (mount != null) {
                return mount;
            }
        }
        return null;
    }

    /** Whether a mount is the only one of an emptyDir, so that no other container can have written to it. */
    boolean staysEmpty(Mount mount) {
        return mount.plugin.equals("empty-dir") && pod.mountCount(mount.volume) == 1 && !pod.isEphemeral(container);
    }

    /** Returns what is at a normalized path once everything is mounted. */
    FileInfo find(String path) {
        String below = mounts.ceilingKey(path + "/");
        if (below != null && below.startsWith(path + "/")) {
            return FileInfo.DIRECTORY;
        }
        Mount mount = mountOf(path);
        if (mount == null) {
            return RUNTIME_FILES.contains(path) ? FileInfo.PLAIN_FILE : inImage(path);
        }
        boolean isMountPoint = path.equals(mount.path);
        if (!mount.isProjected() && !staysEmpty(mount)) {
            return FileInfo.UNKNOWN;
        }
        String inner = FilePaths.absolute("/", mount.subPath + path.substring(mount.path.length()));
        if (inner.startsWith("/..")) {
            return FileInfo.UNKNOWN; // the kubelet's own links, such as ..data
        }
        FileInfo found = mount.isProjected() && !inner.equals("/") ? values.find(mount.volume, inner) : FileInfo.ABSENT;
        // A kubelet creates a missing subPath as a directory.
        return isMountPoint && found.isAbsent() ? FileInfo.DIRECTORY : found;
    }

    FileInfo inImage(String path) {
        return isBusybox ? Busybox.find(path) : FileInfo.UNKNOWN;
    }

    /** Whether a path is missing in a read-only volume, where the runtime cannot create it. */
    boolean cannotCreate(String path) {
        Mount mount = mountOf(path);
        return mount != null && (mount.isProjected() || mount.readOnly) && find(path).isAbsent();
    }
}
