package io.myriad.apiserver.kind.core.volume;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.kind.validation.Check;

/** Warnings for deprecated volume types and for overlapping file paths. */
public final class VolumeWarnings {
    private static final Map<String, String> DEPRECATED = Map.ofEntries(
            Map.entry("photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"),
            Map.entry("gitRepo", "deprecated in v1.11, and disabled by default in v1.33+"),
            Map.entry("scaleIO", "deprecated in v1.16, non-functional in v1.22+"),
            Map.entry("flocker", "deprecated in v1.22, non-functional in v1.25+"),
            Map.entry("storageos", "deprecated in v1.22, non-functional in v1.25+"),
            Map.entry("quobyte", "deprecated in v1.22, non-functional in v1.25+"),
            Map.entry("glusterfs", "deprecated in v1.25, non-functional in v1.26+"),
            Map.entry("cephfs", "deprecated in v1.28, non-functional in v1.31+"),
            Map.entry("rbd", "deprecated in v1.28, non-functional in v1.31+"));

    private static final Pattern LAST_SLASHES = Pattern.compile("/+$");

    /** A file path in a volume, with the source that projects it. */
    private record File(String path, String source) {
        boolean covers(File other) {
            return !path.isEmpty() && !other.path.isEmpty()
                    && ((path + "/").startsWith(other.path + "/") || (other.path + "/").startsWith(path + "/"));
        }

        @Override
        public String toString() {
            return "\"" + path + "\"" + (source.isEmpty() ? "" : " (" + source + ")");
        }
    }

    private VolumeWarnings() {}

    public static List<String> of(String at, JsonNode volumes) {
        List<String> texts = new ArrayList<>();
        int index = 0;
        for (JsonNode volume : volumes) {
            String place = at + "[" + index++ + "]";
            DEPRECATED.forEach((type, text) -> {
                if (volume.hasNonNull(type)) {
                    texts.add(place + "." + (type.equals("storageos") ? "storageOS" : type) + ": " + text);
                }
            });
            texts.addAll(fractions(place + ".ephemeral.volumeClaimTemplate.spec.resources",
                    volume.path("ephemeral").path("volumeClaimTemplate").path("spec").path("resources"), "storage"));
        }
        volumes.forEach(volume -> overlaps(volume, texts));
        return texts;
    }

    /** Returns warnings for fractional byte quantities in requests and limits. */
    public static List<String> fractions(String at, JsonNode resources, String... names) {
        List<String> texts = new ArrayList<>();
        for (String list : new String[]{"limits", "requests"}) {
            texts.addAll(fractionsOf(at + "." + list, resources.path(list), names));
        }
        return texts;
    }

    /** Like {@link #fractions}, for a single resource list. */
    public static List<String> fractionsOf(String at, JsonNode amounts, String... names) {
        List<String> texts = new ArrayList<>();
        for (String name : names) {
            if (amounts.hasNonNull(name) && Check.quantity(amounts.path(name)).milliValue() % 1000 != 0) {
                texts.add(at + "[" + name + "]: fractional byte value \"" + amounts.path(name).asString()
                        + "\" is invalid, must be an integer");
            }
        }
        return texts;
    }

    private static void overlaps(JsonNode volume, List<String> texts) {
        String name = "volume \"" + volume.path("name").stringValue("") + "\" (";
        JsonNode map = volume.path("configMap");
        overlaps(name + "ConfigMap \"" + map.path("name").stringValue("") + "\")", items(map, ""), texts);
        JsonNode secret = volume.path("secret");
        overlaps(name + "Secret \"" + secret.path("secretName").stringValue("") + "\")", items(secret, ""), texts);
        overlaps(name + "DownwardAPI)", items(volume.path("downwardAPI"), ""), texts);
        List<File> projected = new ArrayList<>();
        for (JsonNode source : volume.path("projected").path("sources")) {
            if (source.isEmpty()) {
                texts.add(name + "Projected) has no sources provided");
            }
            projected.addAll(files(source));
        }
        overlaps(name + "Projected)", projected, texts);
    }

    private static void overlaps(String volume, List<File> files, List<String> texts) {
        for (int i = 0; i < files.size(); i++) {
            for (File earlier : files.subList(0, i)) {
                if (files.get(i).covers(earlier)) {
                    texts.add(volume + ": overlapping paths: " + files.get(i) + " with " + earlier);
                }
            }
        }
    }

    private static List<File> items(JsonNode source, String shown) {
        return source.path("items").isEmpty()
                ? List.of()
                : source.path("items").valueStream().map(item -> file(item, "path", shown)).toList();
    }

    private static File file(JsonNode item, String field, String shown) {
        String path = item.path(field).stringValue("");
        return new File(path.endsWith("/") ? LAST_SLASHES.matcher(path).replaceAll("") : path, shown);
    }

    private static List<File> files(JsonNode source) {
        List<File> files = new ArrayList<>();
        source.forEachEntry((type, value) -> {
            String name = " \"" + value.path("name").stringValue(value.path("signerName").stringValue("")) + "\"";
            switch (type) {
                case "configMap" -> files.addAll(items(value, "ConfigMap" + name));
                case "secret" -> files.addAll(items(value, "Secret" + name));
                case "downwardAPI" -> files.addAll(items(value, "DownwardAPI"));
                case "serviceAccountToken" -> files.add(file(value, "path", "ServiceAccountToken"));
                case "clusterTrustBundle" -> files.add(file(value, "path", "ClusterTrustBundle" + name));
                case "podCertificate" -> {
                    files.add(file(value, "certificateChainPath", "PodCertificate chain"));
                    files.add(file(value, "keyPath", "PodCertificate key"));
                    files.add(file(value, "credentialBundlePath", "PodCertificate credential bundle"));
                }
                default -> {}
            }
        });
        return files;
    }
}
