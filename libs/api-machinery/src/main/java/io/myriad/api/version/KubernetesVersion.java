package io.myriad.api.version;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Kubernetes that Myriad can serve: one for each supported minor version. */
public record KubernetesVersion(int minor, int patch) {
    private static final Pattern TEXT = Pattern.compile("v?1\\.(\\d{1,4})(?:\\.(\\d{1,4}|[*x]))?");
    private static final Pattern GIT_VERSION = Pattern.compile("v?1\\.(\\d{1,4})\\b");

    /** The supported versions, in ascending order. */
    public static final List<KubernetesVersion> SUPPORTED = GateTable.RELEASES.stream()
            .map(release -> release.split("\\.", -1))
            .map(parts -> new KubernetesVersion(Integer.parseInt(parts[1]), Integer.parseInt(parts[2]))).toList();
    /** The default version. */
    public static final KubernetesVersion LATEST = SUPPORTED.getLast();
    /** The supported versions, for messages. */
    public static final String RANGE = SUPPORTED.getFirst() + " to " + LATEST;

    /** Returns the release for a text such as {@code 1.35}, {@code 1.35.x} or {@code v1.35.2}. The patch version is ignored. */
    public static Optional<KubernetesVersion> find(String text) {
        Matcher matcher = TEXT.matcher(text);
        return matcher.matches()
                ? SUPPORTED.stream().filter(version -> version.minor == Integer.parseInt(matcher.group(1))).findFirst()
                : Optional.empty();
    }

    /**
     * Like {@link #find}, for a version that must be supported.
     *
     * @param source where the text was given, such as a flag
     * @throws IllegalArgumentException with the source and the supported range
     */
    public static KubernetesVersion parse(String text, String source) {
        return find(text).orElseThrow(() -> new IllegalArgumentException(
                source + ": '" + text + "' is not a supported version of Kubernetes; use " + RANGE));
    }

    /** Returns the supported version that is nearest to a cluster's, such as {@code v1.31.4-eks-2d5f260}; empty if that is no version. */
    public static Optional<KubernetesVersion> nearest(String gitVersion) {
        Matcher matcher = GIT_VERSION.matcher(gitVersion);
        return matcher.lookingAt()
                ? SUPPORTED.stream()
                        .min(Comparator
                                .comparingInt(version -> Math.abs(version.minor - Integer.parseInt(matcher.group(1)))))
                : Optional.empty();
    }

    int index() {
        return minor - SUPPORTED.getFirst().minor;
    }

    /** Returns the version that clients see, such as {@code v1.35.12}. */
    public String gitVersion() {
        return "v" + this + "." + patch;
    }

    /** Returns the minor version, such as {@code 1.35}. */
    @Override
    public String toString() {
        return "1." + minor;
    }
}
