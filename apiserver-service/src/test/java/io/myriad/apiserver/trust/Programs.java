package io.myriad.apiserver.trust;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import io.myriad.apiserver.ApiserverApplication;
import io.myriad.apiserver.storage.EtcdConnection;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.kubeconfig.Host;
import io.myriad.control.kubeconfig.KubeConfigFiles;
import io.myriad.store.StoreApplication;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/** The programs that verify certificates: upstream's or Myriad's. */
interface Programs {
    AutoCloseable store(List<String> flags) throws IOException;

    AutoCloseable apiServer(List<String> flags) throws IOException;

    /** Makes an API server connect to each of these URLs. Unlike them, {@code workingUrl} serves etcd's API. */
    AutoCloseable connectToStores(List<String> urls, String workingUrl, Path authorities, List<String> otherFlags)
            throws IOException;

    /** Sends a request to the server of a kubeconfig file, whatever comes of it. */
    void request(Path kubeconfig) throws IOException, InterruptedException;

    /** Myriad's services, in this process. */
    record Myriad() implements Programs {
        @Override
        public AutoCloseable store(List<String> flags) {
            return StoreApplication.start(withoutManagement(flags));
        }

        @Override
        public AutoCloseable apiServer(List<String> flags) {
            return ApiserverApplication.start(withoutManagement(flags));
        }

        private static String[] withoutManagement(List<String> flags) {
            return Stream.concat(flags.stream(), Stream.of("--management-port=0")).toArray(String[]::new);
        }

        @Override
        public AutoCloseable connectToStores(List<String> urls, String workingUrl, Path authorities,
                List<String> otherFlags) throws IOException {
            List<EtcdStore> clients = new ArrayList<>();
            for (String url : urls) {
                EtcdStore client = new EtcdStore(new EtcdConnection(List.of(URI.create(url)), authorities, null, null,
                        EtcdConnection.DEFAULT_REQUEST_TIMEOUT_MILLIS));
                clients.add(client);
                Thread.startVirtualThread(new FutureTask<>(() -> client.get("key")));
            }
            return () -> clients.forEach(EtcdStore::close);
        }

        @Override
        public void request(Path kubeconfig) throws IOException {
            Host host = new Host(Map.of(), System::nanoTime, Host.system().clock());
            try (ApiClient client = ApiClient.create(
                    KubeConfigFiles.read(List.of(kubeconfig)).context("").forUser(host, "test").withRetriesMax(1),
                    new SimpleMeterRegistry())) {
                client.sendAsync(ApiRequest.of("GET", "/version")).handle((response, failure) -> response).join();
            }
        }
    }

    /** etcd, kube-apiserver and kubectl, with their logs in a directory. */
    record Upstream(Path directory) implements Programs {
        private Process start(String program, List<String> arguments) throws IOException {
            return new ProcessBuilder(
                    Stream.concat(Stream.of(Peers.program(program).toString()), arguments.stream()).toList())
                    .directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(program + ".log").toFile()))
                    .start();
        }

        private AutoCloseable run(String program, List<String> flags) throws IOException {
            Process process = start(program, flags);
            return () -> process.destroyForcibly().waitFor();
        }

        @Override
        public AutoCloseable store(List<String> flags) throws IOException {
            return run("etcd", flags);
        }

        @Override
        public AutoCloseable apiServer(List<String> flags) throws IOException {
            return run("kube-apiserver", flags);
        }

        /**
         * kube-apiserver exits if the client of a resource reaches no etcd within 20 seconds. The URLs therefore override a
         * resource that does not exist: only its two health checks connect to them, for as long as the verdicts take.
         */
        @Override
        public AutoCloseable connectToStores(List<String> urls, String workingUrl, Path authorities,
                List<String> otherFlags) throws IOException {
            return apiServer(Stream.concat(otherFlags.stream(),
                    Stream.of("--etcd-servers=" + workingUrl, "--etcd-prefix=/empty", "--etcd-cafile=" + authorities,
                            "--etcd-servers-overrides=/unused#" + workingUrl + ";" + String.join(";", urls)))
                    .toList());
        }

        @Override
        public void request(Path kubeconfig) throws IOException, InterruptedException {
            Process kubectl = start("kubectl", List.of("--kubeconfig=" + kubeconfig, "get", "--raw=/version"));
            try {
                assertThat(kubectl.waitFor(1, TimeUnit.MINUTES)).isTrue();
            } finally {
                kubectl.destroyForcibly();
            }
        }
    }
}
