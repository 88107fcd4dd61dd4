package io.myriad.hollow.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.file.Mount.Kind;
import io.myriad.interpreter.shell.file.Volume;

/** The mounts of one run of a container. Its own files are created when they are first used. Not thread-safe. */
final class ContainerMounts {
    /** The volume name under which a {@link Layer} has the container's own files. */
    static final String ROOT = "";

    /** Provides the volumes of one layer, by the name of the pod's volume or {@link #ROOT}. */
    interface Layer extends Function<String, Volume> {}

    private final ContainerView view;
    private final InitialFiles initial;
    private final LongPredicate reserve;
    private final Map<String, Volume> own = new HashMap<>();

    /** @param reserve see {@link Volume} */
    ContainerMounts(ContainerView view, long created, LongPredicate reserve) {
        this.view = view;
        this.initial = new InitialFiles(view, created);
        this.reserve = reserve;
    }

    String terminationMessagePath() {
        return initial.terminationMessagePath();
    }

    /** Whether a container mounts a volume that containers can write to. */
    static boolean sharesFiles(JsonNode pod, JsonNode container) {
        Map<String, JsonNode> volumes = volumes(pod);
        return container.path("volumeMounts").valueStream().map(mount -> volumes.get(mount.path("name").asString("")))
                .anyMatch(volume -> volume != null && !isProjected(volume));
    }

    private static Map<String, JsonNode> volumes(JsonNode pod) {
        Map<String, JsonNode> volumes = new HashMap<>();
        pod.path("spec").path("volumes").forEach(volume -> volumes.put(volume.path("name").asString(""), volume));
        return volumes;
    }

    private static boolean isProjected(JsonNode volume) {
        return Stream.of("configMap", "secret", "downwardAPI", "projected").anyMatch(volume::has);
    }

    /**
     * Returns the mounts.
     *
     * @param predicted the pod's shared volumes, as its commands write them
     * @param live the files that sessions write, or null
     */
    List<Mount> list(Layer predicted, @Nullable Layer live) {
        Map<String, JsonNode> volumes = volumes(view.pod);
        view.budget.spend(volumes.size() + 4L * view.spec.path("volumeMounts").size());
        List<Mount> mounts = new ArrayList<>();
        for (JsonNode mount : view.spec.path("volumeMounts")) {
            String name = mount.path("name").asString("");
            JsonNode volume = volumes.get(name);
            String path = mountPath(mount.path("mountPath").asString(""));
            String subPath = mountPath(mount.has("subPathExpr")
                    ? view.expand(List.of(mount.path("subPathExpr").asString(""))).getFirst()
                    : mount.path("subPath").asString(""));
            if (volume != null && isProjected(volume)) {
                mounts.add(projected(path, subPath, name, volume));
            } else if (volume != null) {
                if (!subPath.isEmpty()) {
                    initial.addSubPath(predicted.apply(name), subPath);
                }
                mounts.add(new Mount(path, subPath, volume.has("emptyDir") ? Kind.EMPTY : Kind.EXTERNAL,
                        mount.path("readOnly").asBoolean(false), () -> predicted.apply(name),
                        live == null ? null : () -> live.apply(name)));
            }
        }
        Kind image = view.isBusybox() ? Kind.BUSYBOX : Kind.IMAGE;
        boolean readOnly = view.hasReadOnlyRoot();
        Supplier<Volume> root = own(ROOT, () -> initial.root(reserve));
        Supplier<Volume> liveRoot = live == null ? null : () -> live.apply(ROOT);
        for (String path : InitialFiles.NETWORK_FILES) {
            mounts.add(
                    new Mount(path, path, image, readOnly, own(path, () -> initial.network(path, reserve)), liveRoot));
        }
        for (String path : List.of(terminationMessagePath(), "/dev/shm")) {
            mounts.add(new Mount(path, path, image, false, root, liveRoot));
        }
        mounts.add(new Mount("", "", image, readOnly, root, liveRoot));
        return mounts;
    }

    /** Returns an emptyDir or a volume of API objects as a file system of its own. */
    Mount alone(String name, Layer predicted) {
        Map<String, JsonNode> volumes = volumes(view.pod);
        view.budget.spend(volumes.size());
        JsonNode volume = volumes.get(name);
        return volume != null && isProjected(volume)
                ? projected("", "", name, volume)
                : new Mount("", "", Kind.EMPTY, true, () -> predicted.apply(name), null);
    }

    private Mount projected(String path, String subPath, String name, JsonNode volume) {
        return new Mount(path, subPath, view.isShared() ? Kind.HIDDEN : Kind.PROJECTED, true,
                own(name, () -> initial.projected(volume)), null);
    }

    private static String mountPath(String path) {
        String absolute = FilePaths.absolute("/", path);
        return absolute.equals("/") ? "" : absolute;
    }

    private Supplier<Volume> own(String key, Supplier<Volume> create) {
        return () -> own.computeIfAbsent(key, absent -> create.get());
    }
}
