package io.myriad.hollow.core;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names of images, of which kubelets refuse some before they pull anything. */
final class ImageName {
    private static final int LENGTH_MAX = 512;
    private static final String REPOSITORY = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    private static final String HOST_PART = "[a-zA-Z0-9]+(?:-+[a-zA-Z0-9]+)*";
    private static final Pattern REFERENCE = Pattern.compile("(?:(?:" + HOST_PART + "(?:\\." + HOST_PART
            + ")*|\\[[a-fA-F0-9:]+])(?::[0-9]+)?/)?" + REPOSITORY + "(?:/" + REPOSITORY + ")*"
            + "(?::\\w[\\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?");

    private static final Pattern DEFAULT_REGISTRY = Pattern.compile("^(docker\\.io/)?(library/)?");

    private ImageName() {}

    /** What is wrong with a name, in a kubelet's words; empty for a good one. */
    static String problem(String image) {
        if (image.isEmpty() || image.length() <= LENGTH_MAX && REFERENCE.matcher(image).matches()) {
            return "";
        }
        String repository = repository(image).split(":", 2)[0];
        return "Failed to apply default image tag \"" + image + "\": couldn't parse image name \"" + image
                + "\": invalid reference format" + (repository.toLowerCase(Locale.ROOT).equals(repository)
                        ? ""
                        : ": repository name (" + repository + ") must be lowercase");
    }

    /** A name, or a pattern for names, without the default registry and its default path. */
    static String withoutDefaultRegistry(String name) {
        return DEFAULT_REGISTRY.matcher(name).replaceFirst("");
    }

    /**
     * The ways to write an image: as it is, without its digest, and without its tag or with the default one; each also
    * without the default registry.
     */
    static Stream<String> spellings(String image) {
        if (image.length() > LENGTH_MAX) {
            return Stream.empty(); // the pod is refused for it
        }
        String tagged = image.split("@", 2)[0];
        int colon = tagged.indexOf(':', tagged.lastIndexOf('/') + 1);
        String name = colon < 0 ? tagged : tagged.substring(0, colon);

        List<String> versions = List.of(image.substring(name.length()), tagged.substring(name.length()), "",
                image.equals(name) ? ":latest" : "");
        return Stream.of(name, withoutDefaultRegistry(name))
                .flatMap(one -> versions.stream().map(version -> one + version)).distinct();
    }

    /** The name without its registry, with the one that Docker's own images have. */
    private static String repository(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean registry = first.equals("localhost") || first.contains(".") || first.contains(":")
                || !first.toLowerCase(Locale.ROOT).equals(first);
        String rest = registry ? image.substring(slash + 1) : image;
        boolean official = slash < 0 || first.equals("docker.io") && rest.indexOf('/') < 0;
        return official ? "library/" + rest : rest;
    }
}
