package io.myriad.hollow.shell;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

import tools.jackson.databind.JsonNode;

/** What the programs of a container see of it. */
public interface ContainerContent {
    /** The variable with the host's name. */
    String HOSTNAME = "HOSTNAME";
    /** The variables that images set. */
    Map<String, String> IMAGE_VARIABLES = Map.of("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME", "/root");

    String hostname();

    /** The variables in the order in which they are set. */
    Map<String, String> environment();

    /** Whether the container has a variable of this name whose value is not known here. */
    boolean hides(String variable);

    /** The contents of the known files, by their absolute paths; of a directory without files the path ends with a slash. */
    SortedMap<String, byte[]> files();

    /** Where volumes are mounted, to which others may write too. */
    List<String> mounts();

    /** Where the volumes of a pod's container are mounted. */
    static List<String> mounts(JsonNode container) {
        return container.path("volumeMounts").valueStream().map(mount -> mount.path("mountPath").asString(""))
                .toList();
    }

    /** A path without the slashes at its end. */
    static String withoutTrailingSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }
}
