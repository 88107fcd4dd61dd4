package io.myriad.hollow.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates and normalizes image references. A kubelet rejects invalid ones before pulling. */
final class ImageName {
    private static final int LENGTH_MAX = 512;
    private static final String REPOSITORY = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    private static final String HOST_PART = "[a-zA-Z0-9]+(?:-+[a-zA-Z0-9]+)*";
    private static final Pattern REFERENCE = Pattern.compile("(?:(?:" + HOST_PART + "(?:\\." + HOST_PART
            + ")*|\\[[a-fA-F0-9:]+])(?::[0-9]+)?/)?" + REPOSITORY + "(?:/" + REPOSITORY + ")*"
            + "(?::\\w[\\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?");

    private static final Pattern DEFAULT_REGISTRY = Pattern.compile("^(docker\\.io/)?(library/)?");

    private static final int REPOSITORY_LENGTH_MAX = 255;
    private static final Pattern IMAGE_ID = Pattern.compile("[0-9a-f]{64}");
    private static final Map<String, Integer> DIGEST_LENGTHS = Map.of("sha256", 64, "sha384", 96, "sha512", 128);

    private ImageName() {}

    /** Returns the kubelet's error message for an invalid image name, or empty if the name is valid. */
    static String problem(String image) {
        String error = image.isEmpty() ? "" : parseError(image);
        return error.isEmpty()
                ? ""
                : "Failed to apply default image tag \"" + image + "\": couldn't parse image name \"" + image + "\": "
                        + error;
    }

    private static String parseError(String image) {
        if (IMAGE_ID.matcher(image).matches()) {
            return "invalid repository name (" + image + "), cannot specify 64-byte hexadecimal strings";
        }
        String repository = repository(image).split(":", 2)[0];
        if (image.length() > LENGTH_MAX || !REFERENCE.matcher(image).matches()) {
            return "invalid reference format" + (repository.toLowerCase(Locale.ROOT).equals(repository)
                    ? ""
                    : ": repository name (" + repository + ") must be lowercase");
        }
        if (repository.split("@", 2)[0].length() > REPOSITORY_LENGTH_MAX) {
            return "repository name must not be more than " + REPOSITORY_LENGTH_MAX + " characters";
        }
        return image.contains("@") ? digestError(image.substring(image.indexOf('@') + 1)) : "";
    }

    private static String digestError(String digest) {
        String[] parts = digest.split(":", 2);
        Integer length = DIGEST_LENGTHS.get(parts[0]);
        if (length == null) {
            return "unsupported digest algorithm";
        }
        if (parts[1].length() != length) {
            return "invalid checksum digest length";
        }
        return digest.equals(digest.toLowerCase(Locale.ROOT)) ? "" : "invalid checksum digest format";
    }

    /** Strips the default registry and its {@code library/} path from an image name or pattern. */
    static String withoutDefaultRegistry(String name) {
        return DEFAULT_REGISTRY.matcher(name).replaceFirst("");
    }

    /**
     * Returns the equivalent forms of an image name: unchanged, without the digest, and without the tag or with the
     * default tag; each also without the default registry.
     */
    static Stream<String> equivalentNames(String image) {
        if (image.length() > LENGTH_MAX) {
            return Stream.empty(); // the pod fails with InvalidImageName
        }
        String tagged = image.split("@", 2)[0];
        int colon = tagged.indexOf(':', tagged.lastIndexOf('/') + 1);
        String name = colon < 0 ? tagged : tagged.substring(0, colon);

        List<String> versions = List.of(image.substring(name.length()), tagged.substring(name.length()), "",
                image.equals(name) ? ":latest" : "");
        return Stream.of(name, withoutDefaultRegistry(name))
                .flatMap(one -> versions.stream().map(version -> one + version)).distinct();
    }

    /** Returns the image name without its registry. Official Docker images get the prefix {@code library/}. */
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
