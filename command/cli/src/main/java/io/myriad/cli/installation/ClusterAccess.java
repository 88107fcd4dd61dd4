package io.myriad.cli.installation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.cluster.ServiceRange;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

/** The part of an installation that a backup needs: its store, its API, its keys and its settings. */
public interface ClusterAccess {
    /** Returns its name for messages, such as {@code cluster 'myriad'}. */
    String description();

    /** Returns the instances that should be running. */
    List<Instance> instances();

    default List<Instance> instances(ServiceKind kind) {
        return instances().stream().filter(instance -> instance.kind() == kind).toList();
    }

    /** Returns the address for this process of a store member or an API server. A restart may change it. */
    InetSocketAddress address(Instance instance) throws IOException, InterruptedException;

    /** Returns the certificates and keys. They are copied to the given directory unless they are on this machine. */
    Pki pki(Path scratch) throws IOException, InterruptedException;

    /** Returns the settings for a local clone, and copies the files that they name to the given directory. */
    ConfigFile exportSettings(ClusterDirectory target) throws IOException, InterruptedException;

    /** Returns the URL for this process of an API server. */
    default String url(Instance server) throws IOException, InterruptedException {
        InetSocketAddress address = address(server);
        return "https://" + (address.getHostString().contains(":")
                ? "[" + address.getHostString() + "]"
                : address.getHostString()) + ":" + address.getPort();
    }

    /** Returns an administrator's client for the API servers that can be reached, given the result of {@link #pki}. */
    default ApiClient client(Pki pki) throws IOException, InterruptedException {
        List<String> urls = new ArrayList<>();
        String problem = "it has none";
        for (Instance server : instances(ServiceKind.APISERVER)) {
            try {
                urls.add(url(server));
            } catch (IOException e) {
                problem = server.name() + ": " + e.getMessage();
            }
        }
        if (urls.isEmpty()) {
            throw new UserError("cannot reach an API server of " + description() + "; " + problem);
        }
        return AdminClients.of(pki, urls);
    }

    /** Returns the first value that an instance of a service has for a flag. */
    default Optional<String> flag(ServiceKind kind, String name) {
        return instances(kind).stream().flatMap(instance -> instance.flag(name).stream()).findFirst();
    }

    /** Returns the prefix of the API objects' keys in the store, without a slash at its end. */
    default String storePrefix() {
        return ("/" + flag(ServiceKind.APISERVER, "etcd-prefix").orElse("registry")).replaceAll("/+", "/")
                .replaceFirst("/$", "");
    }

    /** Returns the version of Kubernetes that its API servers emulate. */
    default KubernetesVersion kubernetesVersion() {
        return flag(ServiceKind.APISERVER, ExtraFlags.EMULATED_VERSION).flatMap(KubernetesVersion::find)
                .orElse(KubernetesVersion.LATEST);
    }

    /** Adds the version to exported settings, unless it is the one that earlier releases, which reject the key, assume. */
    default void exportVersion(Map<Setting, String> settings) {
        if (!kubernetesVersion().equals(Cluster.UNRECORDED_VERSION)) {
            settings.put(Setting.KUBERNETES_VERSION, kubernetesVersion().toString());
        }
    }

    /** Returns the settings of a clone in one process: the version, the default pool and the service range. */
    default ConfigFile basicSettings() {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        exportVersion(settings);
        settings.put(Setting.NODES, flag(ServiceKind.HOLLOW_NODES, "nodes").orElse("0"));
        return new ConfigFile(settings, flag(ServiceKind.APISERVER, ServiceRange.FLAG)
                .filter(range -> !range.equals(ServiceRange.DEFAULT.text()))
                .map(range -> ExtraFlags.NONE.plus(ServiceKind.APISERVER.key(),
                        new ExtraFlags.Flag(ServiceRange.FLAG, range)))
                .orElse(ExtraFlags.NONE));
    }
}
