package io.myriad.cli.installation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.FileErrors;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** A cluster whose services run as local processes, in Compose or in pods. Failures are messages for the user. */
public interface Installation extends ClusterAccess, AutoCloseable {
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

    /** Looks again for instances, which others may have replaced. */
    default void refresh() throws IOException, InterruptedException {}

    /** Returns the endpoint for users, given the result of {@link #pki}. */
    Endpoint endpoint(Pki pki) throws IOException;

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

    /** Replaces the CAs and the service account key, issues new certificates, and restarts all services at once. */
    void replaceKeys(Pki keys, Duration limit) throws IOException, InterruptedException;

    /**
     * Stores changed files of the result of {@link #pki}, issues the files that follow from them, and hands them to the
     * services and to the user's kubeconfig. Afterwards the given PKI has the issued files too.
     */
    void publishKeys(Pki pki, List<Path> changed, Duration limit) throws IOException, InterruptedException;

    /** Restarts some instances one at a time, and the dashboard if the installation runs it. */
    void restart(Predicate<Instance> chosen, Duration limit) throws IOException, InterruptedException;

    /** Returns the steps that change the number of replicas. */
    Scaler scaler(Duration limit);

    /** Whether the API servers' encryption configuration is the file among the keys, and not the user's own. */
    default boolean managesEncryption() {
        return flag(ServiceKind.APISERVER, ExtraFlags.MANAGED_ENCRYPTION).isPresent()
                && flag(ServiceKind.APISERVER, ExtraFlags.ENCRYPTION).isEmpty();
    }

    /**
     * Waits until the API servers have responded, and requires that none of them runs an earlier release.
     *
     * @param silent the number of servers that need not respond
     * @throws UserError otherwise
     */
    default void requireUpgraded(int silent, Duration limit) throws InterruptedException {
        Polling.until("the releases of the API servers are unknown", limit, () -> {
            refresh();
            List<String> unknown = new ArrayList<>();
            for (Instance server : instances(ServiceKind.APISERVER)) {
                try {
                    if (!info(server).has("formerCredentials")) {
                        throw new UserError(
                                server.name() + " runs an earlier release; upgrade " + description() + " first");
                    }
                } catch (IOException e) {
                    unknown.add(server.name() + ": " + FileErrors.describe(e));
                }
            }
            if (unknown.size() > silent) {
                throw new IOException(String.join("; ", unknown));
            }
            return true;
        });
    }

    /** Returns an instance's {@code /actuator/info}. */
    default JsonNode info(Instance instance) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(actuator(instance, "info", "application/json"));
    }

    @Override
    default void close() {}

    /** Content that is read on demand. */
    interface Source {
        byte[] read() throws IOException, InterruptedException;
    }

}
