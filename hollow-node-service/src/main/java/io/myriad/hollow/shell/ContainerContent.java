package io.myriad.hollow.shell;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

import tools.jackson.databind.JsonNode;

/** The environment and files that a container's programs see. */
public interface ContainerContent {
    String HOSTNAME = "HOSTNAME";
    /** The environment variables that a typical image sets. */
    Map<String, String> IMAGE_VARIABLES = Map.of("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME", "/root");

    String hostname();

    /** Returns the environment variables in order of definition. */
    Map<String, String> environment();

    /** Whether the container defines this variable but its value is not available to the simulation. */
    boolean hides(String variable);

    /** Returns the contents of the known files by absolute path. The path of an empty directory ends with a slash. */
    SortedMap<String, byte[]> files();

    /** Returns the mount paths of volumes, which other containers may also write to. */
    List<String> mounts();

    /** Returns the mount paths in a container's spec. */
    static List<String> mounts(JsonNode container) {
        return container.path("volumeMounts").valueStream().map(mount -> mount.path("mountPath").asString(""))
                .toList();
    }

    static String withoutTrailingSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }
}
