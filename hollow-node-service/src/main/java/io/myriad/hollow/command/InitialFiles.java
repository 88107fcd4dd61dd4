package io.myriad.hollow.command;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.hollow.preflight.PodDns;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;

/**
 * Creates the files that a container starts with: those of its image and runtime, and those from API objects.
 *
 * @param created the modification time of the files
 */
record InitialFiles(ContainerView view, long created) {
    /** The directories of the busybox image. */
    private static final List<String> DIRECTORIES = List.of("/bin", "/dev/shm", "/etc", "/home", "/lib", "/proc",
            "/root",
            "/sys", "/tmp", "/usr", "/var");
    /** The directories that most other images have in addition. */
    private static final List<String> COMMON_DIRECTORIES = List.of("/mnt", "/opt", "/run", "/srv", "/usr/local",
            "/var/lib", "/var/log", "/var/tmp");

    /** The files that the container runtime generates for each pod. */
    static final List<String> NETWORK_FILES = List.of("/etc/hostname", "/etc/hosts", "/etc/resolv.conf");

    String terminationMessagePath() {
        String path = view.spec.path("terminationMessagePath").asString("");
        return FilePaths.absolute("/", path.isEmpty() ? "/dev/termination-log" : path);
    }

    /** Returns a new root file system. */
    Volume root(LongPredicate reserve) {
        Volume root = new Volume(reserve);
        FileEntry directory = FileEntry.directory(created);
        DIRECTORIES.forEach(path -> root.add(path, directory));
        if (!view.isBusybox()) {
            COMMON_DIRECTORIES.forEach(path -> root.add(path, directory));
        }
        add(root, view.workingDirectory(), directory);
        add(root, terminationMessagePath(), FileEntry.file("", created));
        return root;
    }

    /** Creates the directory for a mount's {@code subPath}, unless an earlier container has put something there. */
    void addSubPath(Volume volume, String path) {
        if (!volume.knows(path)) {
            add(volume, path, FileEntry.directory(created));
        }
    }

    private void add(Volume volume, String path, FileEntry entry) {
        long depth = path.chars().filter(c -> c == '/').count();
        view.budget.spend(depth * path.length()); // each parent directory is stored with its full path
        volume.add(view.keep(path), entry);
    }

    /** Returns a volume with one of the {@link #NETWORK_FILES}. */
    Volume network(String path, LongPredicate reserve) {
        Volume volume = new Volume(reserve);
        volume.add(path, FileEntry.file(view.isShared() ? Placeholder.PER_POD : view.keep(switch (path) {
            case "/etc/hosts" -> hosts();
            case "/etc/resolv.conf" -> resolver();
            default -> view.hostname() + "\n";
        }), created));
        return volume;
    }

    private String hosts() {
        JsonNode spec = view.pod.path("spec");
        StringBuilder hosts = new StringBuilder("""
                # Kubernetes-managed hosts file.
                127.0.0.1\tlocalhost
                ::1\tlocalhost ip6-localhost ip6-loopback
                fe00::0\tip6-localnet
                fe00::0\tip6-mcastprefix
                fe00::1\tip6-allnodes
                fe00::2\tip6-allrouters
                """);
        String subdomain = spec.path("subdomain").asString("");
        String qualified = subdomain.isEmpty()
                ? ""
                : String.join(".", view.hostname(), subdomain, view.namespace(), "svc", PodDns.CLUSTER_DOMAIN) + "\t";
        for (JsonNode address : view.pod.path("status").path("podIPs")) {
            hosts.append(address.path("ip").asString("")).append('\t').append(qualified).append(view.hostname())
                    .append('\n');
        }
        if (!spec.path("hostAliases").isEmpty()) {
            hosts.append("\n# Entries added by HostAliases.\n");
        }
        for (JsonNode alias : spec.path("hostAliases")) {
            hosts.append(alias.path("ip").asString("")).append(joined("\t", alias.path("hostnames"))).append('\n');
        }
        return hosts.toString();
    }

    private String resolver() {
        JsonNode config = view.pod.path("spec").path("dnsConfig");
        boolean cluster = !view.pod.path("spec").path("dnsPolicy").asString("").equals("None");
        String searches = (cluster
                ? " %1$s.svc.%2$s svc.%2$s %2$s".formatted(view.namespace(), PodDns.CLUSTER_DOMAIN)
                : "")
                + joined(" ", config.path("searches"));
        String server = cluster ? view.nameServer() : "";
        String servers = (cluster ? "\nnameserver " + (server.isEmpty() ? PodDns.NAME_SERVER : server) : "")
                + joined("\nnameserver ", config.path("nameservers"));
        String given = config.path("options").valueStream().map(option -> " " + option.path("name").asString("")
                + (option.has("value") ? ":" + option.path("value").asString("") : "")).collect(Collectors.joining());
        String options = (cluster && !given.contains(" ndots") ? " ndots:5" : "") + given;
        return ((searches.isEmpty() ? "" : "search" + searches) + servers
                + (options.isEmpty() ? "" : "\noptions" + options)).strip() + "\n";
    }

    private static String joined(String prefix, JsonNode list) {
        return list.valueStream().map(one -> prefix + one.asString("")).collect(Collectors.joining());
    }

    /** Returns the files of a ConfigMap, Secret, downward API or projected volume. */
    Volume projected(JsonNode source) {
        Volume volume = new Volume(bytes -> false);
        if (!view.isShared()) {
            fill(source, FileEntry.FILE_MODE, volume);
            int mode = source.path("projected").path("defaultMode").asInt(FileEntry.FILE_MODE);
            source.path("projected").path("sources").forEach(one -> fill(one, mode, volume));
        }
        return volume;
    }

    private void fill(JsonNode source, int defaultMode, Volume volume) {
        view.budget.spend(1);
        for (String kind : new String[]{"configMap", "secret"}) {
            JsonNode from = source.path(kind);
            if (!from.isObject()) {
                continue;
            }
            String name = from.path("secretName").asString(from.path("name").asString(""));
            Map<String, byte[]> data = view.data(kind.equals("configMap"), name);
            if (view.hasUnknownKeys(kind.equals("configMap"), name, from)) {
                volume.markIncomplete();
            }
            int mode = from.path("defaultMode").asInt(defaultMode);
            view.budget.spend(1L + data.size() + from.path("items").size());
            if (from.path("items").isEmpty()) {
                data.forEach((key, value) -> add(volume, "/" + key, FileEntry.file(value, mode, created)));
            }
            for (JsonNode item : from.path("items")) {
                byte[] value = data.get(item.path("key").asString(""));
                if (value != null) {
                    add(volume, path(item), FileEntry.file(value, item.path("mode").asInt(mode), created));
                }
            }
        }
        for (JsonNode item : source.path("downwardAPI").path("items")) {
            int mode = item.path("mode").asInt(source.path("downwardAPI").path("defaultMode").asInt(defaultMode));
            byte[] value = Sandbox.bytes(view.keep(PodFields.value(view.pod, view.spec, item)));
            add(volume, path(item), FileEntry.file(value, mode, created));
        }
        if (source.has("serviceAccountToken")) {
            add(volume, path(source.path("serviceAccountToken")), FileEntry.file(view.keep(token()), created));
        }
    }

    private static String path(JsonNode item) {
        return FilePaths.absolute("/", item.path("path").asString(""));
    }

    /** Returns a token that has the form of a service account's, but no signature, so that no server accepts it. */
    private String token() {
        String subject = "system:serviceaccount:" + view.namespace() + ":"
                + view.pod.path("spec").path("serviceAccountName").asString("default");
        String claims = JsonNodes.FACTORY.objectNode().put("iss", "simulated").put("sub", subject).toString();
        return encode("{\"alg\":\"none\"}") + "." + encode(claims) + "." + encode("not signed");
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sandbox.bytes(text));
    }
}
