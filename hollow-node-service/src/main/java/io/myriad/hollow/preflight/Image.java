package io.myriad.hollow.preflight;

import java.util.Set;

import tools.jackson.databind.JsonNode;

/** What the name of an image tells about its contents. */
public enum Image {
    /** BusyBox, whose programs and directories are known as well. */
    BUSYBOX,
    /** The official image of a Linux distribution: it has no entrypoint, and no variable but {@code PATH}. */
    DISTRIBUTION,
    UNKNOWN;

    /** The search path that a typical image sets. */
    public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final Set<String> DISTRIBUTIONS = Set.of("alpine", "debian", "ubuntu");

    /** Classifies the image of a container. */
    public static Image of(JsonNode container) {
        String name = shortName(container);
        if (name.equals("busybox")) {
            return BUSYBOX;
        }
        return DISTRIBUTIONS.contains(name) && isOfficial(container) ? DISTRIBUTION : UNKNOWN;
    }

    /** Returns the name of a container's image without its registry, path and tag. */
    public static String shortName(JsonNode container) {
        String image = container.path("image").asString("");
        return image.substring(image.lastIndexOf('/') + 1).split("[:@]", 2)[0];
    }

    /** Whether the image is the official busybox. Other vendors' builds may have another user and more programs. */
    public static boolean isOfficialBusybox(JsonNode container) {
        return of(container) == BUSYBOX && isOfficial(container);
    }

    private static boolean isOfficial(JsonNode container) {
        String image = container.path("image").asString("");
        String path = image.substring(0, image.lastIndexOf('/') + 1);
        return path.isEmpty() || path.equals("docker.io/") || ("/" + path).endsWith("/library/");
    }
}
