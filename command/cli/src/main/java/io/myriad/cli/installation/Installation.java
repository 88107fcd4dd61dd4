package io.myriad.cli.installation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Progress;

/** A cluster whose services run as local processes, in Compose or in pods. Failures are messages for the user. */
public interface Installation extends AutoCloseable {
    /**
     * One instance of a service.
     *
     * @param flags its command line
     */
    record Instance(String name, ServiceKind kind, List<String> flags) {
        /** Returns the last value of a flag, given its name without dashes. */
        public Optional<String> flag(String flag) {
            String prefix = "--" + flag + "=";
            return flags.stream().filter(word -> word.startsWith(prefix)).map(word -> word.substring(prefix.length()))
                    .filter(value -> !value.isEmpty()).reduce((earlier, later) -> later);
        }
    }

    /**
     * The cluster entry of the kubeconfig that a user gets.
     *
     * @param url the API server's URL
     */
    record Endpoint(String clusterName, String url) {}

    /** Returns its name for messages, such as {@code cluster 'myriad'}. */
    String description();

    /** Returns the instances that should be running. */
    List<Instance> instances();

    default List<Instance> instances(ServiceKind kind) {
        return instances().stream().filter(instance -> instance.kind() == kind).toList();
    }

    /** Returns the address on this machine for the clients of a store member or an API server. A restart may change it. */
    InetSocketAddress address(Instance instance) throws IOException, InterruptedException;

    /** Returns the certificates and keys. They are copied to the given directory unless they are on this machine. */
    Pki pki(Path scratch) throws IOException, InterruptedException;

    /** Returns the endpoint for users, given the result of {@link #pki}. */
    Endpoint endpoint(Pki pki) throws IOException;

    /** Returns the settings for a local clone, and copies the files that they name to the given directory. */
    ConfigFile exportSettings(ClusterDirectory target) throws IOException, InterruptedException;

    /** Reads a file that one of an instance's flags names. */
    byte[] readFile(Instance instance, String path) throws IOException, InterruptedException;

    /** Returns the body of a successful response of an instance's Actuator. */
    byte[] actuator(Instance instance, String endpoint, String mediaType) throws IOException, InterruptedException;

    /**
     * Returns when all instances are ready.
     *
     * @param done the work that is complete even if they do not become ready, such as "the snapshot is restored"
     */
    default void awaitReady(String done, Progress progress, Duration limit) throws IOException, InterruptedException {
        progress.step("Waiting for all services to be ready", step -> {
            for (Instance instance : instances()) {
                step.detail("(" + instance.name() + ")");
                Polling.until(done + ", but " + instance.name() + " is not ready", limit,
                        () -> actuator(instance, "health/readiness", "application/json").length > 0);
            }
            return "";
        });
    }

    /** Returns the logs and the state of the processes or containers, by file name. */
    Map<String, Source> diagnostics();

    /** Announces that some store members are about to restart themselves. */
    default void expectStoreRestarts(List<Instance> members, String reason) throws IOException {}

    /** Whether the store's data outlives {@link #replaceKeys}. */
    default boolean hasPersistentData() {
        return true;
    }

    /** Replaces the CAs and the service account key, issues new certificates, and restarts all services. */
    void replaceKeys(Pki keys, Progress progress, Duration limit) throws IOException, InterruptedException;

    @Override
    default void close() {}

    /** Content that is read on demand. */
    interface Source {
        byte[] read() throws IOException, InterruptedException;
    }

    /** Returns the version of Kubernetes that its API servers emulate. */
    default KubernetesVersion kubernetesVersion() {
        return instances(ServiceKind.APISERVER).stream()
                .flatMap(server -> server.flag(ExtraFlags.EMULATED_VERSION).stream())
                .flatMap(text -> KubernetesVersion.find(text).stream()).findFirst().orElse(KubernetesVersion.LATEST);
    }

    /** Adds the version to exported settings, unless it is the one that earlier releases, which reject the key, assume. */
    default void exportVersion(Map<Setting, String> settings) {
        if (!kubernetesVersion().equals(Cluster.UNRECORDED_VERSION)) {
            settings.put(Setting.KUBERNETES_VERSION, kubernetesVersion().toString());
        }
    }
}
