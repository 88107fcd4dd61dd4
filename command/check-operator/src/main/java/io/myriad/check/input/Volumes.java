package io.myriad.check.input;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The files that a kubelet would mount in the operator's container. */
public final class Volumes {
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Pattern SYSTEM_PATH = Pattern.compile("/|/(dev|proc|sys)(/.*)?");
    private static final Pattern CERTIFICATE_NAME = Pattern.compile("cert|tls|webhook|admission");
    private static final String AUTHORITY = "ca.crt";
    private static final String CERTIFICATE = "tls.crt";

    /** The ServiceAccount's token, the cluster's authority, and a server's certificate for the loopback address. */
    public record Credentials(String token, String authority, String certificate, String key) {}

    /**
     * A volume at a path of the container.
     *
     * @param files the content of the whole volume, by relative path
     * @param subPath the file or directory of the volume that is mounted; empty for all of it
     */
    public record Mount(Path path, String volume, Map<String, byte[]> files, String subPath, boolean writable) {}

    private final OperatorPod pod;
    private final Credentials credentials;
    private final boolean servesWebhooks;
    private final Map<Path, Mount> mounts = new TreeMap<>();
    private final List<String> leftOut = new ArrayList<>();

    public Volumes(OperatorPod pod, Variables variables, Credentials credentials, boolean servesWebhooks) {
        this.pod = pod;
        this.credentials = credentials;
        this.servesWebhooks = servesWebhooks;
        // No volume of a pod has a dot in its name.
        mounts.put(SERVICE_ACCOUNT, new Mount(SERVICE_ACCOUNT, "service.account",
                Map.of("token", bytes(credentials.token), AUTHORITY, bytes(credentials.authority), "namespace",
                        bytes(pod.object().path("metadata").path("namespace").stringValue(""))),
                "", false));
        pod.container().path("volumeMounts").forEach(mount -> add(mount, variables));
    }

    public List<Mount> mounts() {
        return List.copyOf(mounts.values());
    }

    /** Returns the paths whose content is missing or incomplete, each with the reason. */
    public List<String> leftOut() {
        return List.copyOf(leftOut);
    }

    private void add(JsonNode mount, Variables variables) {
        String name = mount.path("name").stringValue("");
        Path path = Path.of("/", mount.path("mountPath").stringValue("")).normalize();
        String subPath = mount.path("subPath").stringValue("")
                + variables.expand(mount.path("subPathExpr").stringValue(""));
        Optional<JsonNode> volume = pod.object().path("spec").path("volumes").valueStream()
                .filter(each -> each.path("name").equals(mount.path("name"))).findFirst();
        // Only the claim template of a StatefulSet is mounted without a volume.
        String type = volume.map(Volumes::type).orElse("persistentVolumeClaim");
        if (SYSTEM_PATH.matcher(path.toString()).matches()) {
            leaveOut(path, "a directory of the system");
        } else if (subPath.startsWith("/") || Path.of(subPath).normalize().startsWith("..")) {
            leaveOut(path, "its subPath leads out of the volume");
        } else if (type.equals("emptyDir")) {
            mounts.put(path, new Mount(path, name, Map.of(), subPath, !mount.path("readOnly").asBoolean(false)));
            pod.object().path("spec").path("initContainers").valueStream()
                    .filter(other -> other.path("volumeMounts").findValues("name").contains(mount.path("name")))
                    .forEach(other -> leaveOut(path, "empty, since the init container "
                            + other.path("name").stringValue("") + " does not run"));
        } else if (List.of("configMap", "secret", "downwardAPI", "projected").contains(type)) {
            mounts.put(path, new Mount(path, name, files(volume.orElseThrow(), path), subPath, false));
        } else {
            leaveOut(path, type);
        }
    }

    private static String type(JsonNode volume) {
        return volume.propertyNames().stream().filter(field -> volume.path(field).isObject()).findFirst()
                .orElse("emptyDir");
    }

    /** Returns the files of a volume, or of one source of a projected volume. */
    private Map<String, byte[]> files(JsonNode volume, Path path) {
        String type = type(volume);
        JsonNode source = volume.path(type);
        Map<String, byte[]> files = new TreeMap<>();
        switch (type) {
            case "projected" -> source.path("sources").forEach(each -> files.putAll(files(each, path)));
            case "configMap" -> files.putAll(items(OperatorPod.CONFIG_MAP, source, path));
            case "secret" -> files.putAll(items(OperatorPod.SECRET, source, path));
            case "downwardAPI" -> source.path("items").forEach(item -> pod.downwardValue(item).ifPresentOrElse(
                    value -> files.put(file(item), bytes(value)),
                    () -> leaveOut(path.resolve(file(item)), "only a pod on a node has its value")));
            case "serviceAccountToken" -> {
                files.put(file(source), bytes(credentials.token));
                if (source.hasNonNull("audience")) {
                    leaveOut(path.resolve(file(source)), "the token's audience is the API server");
                }
            }
            default -> leaveOut(path, type);
        }
        return files;
    }

    private Map<String, byte[]> items(String kind, JsonNode source, Path path) {
        String name = source.path(source.has("secretName") ? "secretName" : "name").stringValue("");
        Optional<Map<String, byte[]>> data = data(kind, name);
        if (data.isEmpty()) {
            leaveOut(path, "the manifests have no " + kind + " " + name);
            return Map.of();
        }
        Map<String, byte[]> files = new TreeMap<>();
        for (JsonNode item : source.path("items")) {
            String key = item.path("key").stringValue("");
            data.map(all -> all.get(key)).ifPresentOrElse(value -> files.put(file(item), value),
                    () -> leaveOut(path.resolve(file(item)), kind + " " + name + " has no key " + key));
        }
        return source.path("items").isEmpty() ? data.get() : files;
    }

    private Optional<Map<String, byte[]>> data(String kind, String name) {
        Optional<Map<String, byte[]>> given = pod.data(kind, name);
        Map<String, byte[]> data = new TreeMap<>(given.orElse(Map.of()));
        if (kind.equals(OperatorPod.SECRET) && isServingCertificate(name, data)) {
            data.putAll(Map.of(CERTIFICATE, bytes(credentials.certificate), "tls.key", bytes(credentials.key),
                    AUTHORITY, bytes(credentials.authority)));
            return Optional.of(data);
        }
        return kind.equals(OperatorPod.CONFIG_MAP) && name.equals("kube-root-ca.crt")
                ? Optional.of(Map.of(AUTHORITY, bytes(credentials.authority)))
                : given;
    }

    /** A webhook's certificate that a chart has generated is replaced too: it is not valid for the loopback address. */
    private boolean isServingCertificate(String secret, Map<String, byte[]> data) {
        return pod.neighbors().stream().anyMatch(manifest -> manifest.type().group().equals("cert-manager.io")
                && manifest.object().at("/spec/secretName").stringValue("").equals(secret))
                || (servesWebhooks && CERTIFICATE_NAME.matcher(secret).find()
                        && (data.isEmpty() || data.containsKey(CERTIFICATE)));
    }

    private void leaveOut(Path path, String reason) {
        leftOut.add(path + " (" + reason + ")");
    }

    private static String file(JsonNode item) {
        return item.path("path").stringValue("");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
