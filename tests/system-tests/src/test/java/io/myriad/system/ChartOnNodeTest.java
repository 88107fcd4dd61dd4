package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.UpgradeCommand;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The chart with default values on a real node, which {@code tests/upstream/framework/host.sh} makes. It takes root, and images as docs/helm.md tells. */
@Tag("peers")
class ChartOnNodeTest {
    private static final Path CHART = MyriadCommand.checkout().resolve("helm").resolve("myriad");
    private static final Pattern IMAGE = Pattern.compile("image: (\\S+)");
    private static final Duration PATIENCE = Duration.ofMinutes(8);
    /** New connections that certainly reach each API server, whichever the service chooses. */
    private static final int CONNECTIONS = 20;
    private static final String NAMESPACE = "myriad-test";
    private static final String API_SERVERS = "deployment/m-myriad-apiserver";
    private static final String STORES = "statefulset/m-myriad-store";

    @TempDir
    static Path directory;
    private static Program host;
    private static Program kubectl;
    private static Path kubeconfig;
    /** The kubeconfig file of the cluster that the chart makes. */
    private static Path administrator;
    private static String address;

    @BeforeAll
    static void startNode() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "a node takes root");
        Program docker = new Program(Path.of("docker"), directory, Map.of());
        Set<String> images = new TreeSet<>();
        Matcher matcher = IMAGE.matcher(new Helm(CHART).template().withName("m").set("image.verify", false).call());
        while (matcher.find()) {
            images.add(matcher.group(1));
        }
        for (String image : images) {
            assumeTrue(docker.call("image", "inspect", image).exitCode() == 0,
                    "there is no image " + image + "; see docs/helm.md");
        }
        Peers.program("kubelet");
        Path home = Optional.ofNullable(System.getenv("HOST_HOME")).map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache", "myriad-host"));
        kubeconfig = home.resolve("data").resolve("kubeconfig");
        host = new Program(MyriadCommand.checkout().resolve("tests/upstream/framework/host.sh"), directory, Map.of())
                .within(PATIENCE);
        host.run("start");
        host.run(Stream.concat(Stream.of("load"), images.stream()).toArray(String[]::new));
        kubectl = new Program(Peers.program("kubectl"), directory, Map.of("HOME", directory.toString()),
                "--kubeconfig", kubeconfig.toString(), "--namespace", NAMESPACE);
        install();
    }

    private static void install() throws Exception {
        new Helm(CHART).install().withName("m").withNamespace(NAMESPACE).createNamespace().withKubeConfig(kubeconfig)
                .call();
        awaitReady("app.kubernetes.io/component!=certificates", 10);
        administrator = directory.resolve("inner.conf");
        Files.write(administrator, Base64.getDecoder().decode(kubectl
                .run("get", "secret", "m-myriad-pki", "--output=jsonpath={.data.admin\\.conf}").getBytes(UTF_8)));
        address = kubectl.run("get", "service", "m-myriad-apiserver", "--output=jsonpath={.spec.clusterIP}");
    }

    @AfterAll
    static void stopNode() {
        if (host != null) {
            host.run("clean");
        }
    }

    @Test
    void itServesAClusterOfItsOwn() {
        // At the address of its service, which this machine reaches as every pod does.
        Program user = new Program(Peers.program("kubectl"), directory, Map.of("HOME", directory.toString()),
                "--kubeconfig", administrator.toString(), "--server=https://" + address,
                "--tls-server-name=m-myriad-apiserver");
        assertThat(user.run("get", "nodes", "--output=name").lines()).hasSize(10);
        user.run("create", "deployment", "web", "--image=web", "--replicas=3");
        user.run("rollout", "status", "deployment/web", "--timeout=60s");
    }

    @Test
    void serversAndStoresAreReplacedUnderLoadAndNoWriteIsLost() throws Exception {
        upgrade().set("apiserver.hosts[0]", address).call();
        Await.until("the certificates name the new host, and no server was started again for it", PATIENCE, () -> {
            for (int i = 0; i < CONNECTIONS; i++) {
                try (KubernetesClient client = client()) {
                    client.namespaces().withName("default").require();
                }
            }
            return true;
        });

        List<Replacement> replacements = new ArrayList<>();
        for (String service : List.of(API_SERVERS, STORES)) {
            replacements.add(Replacement.seamless("kubectl rollout restart " + service, () -> {
                kubectl.run("rollout", "restart", service);
                awaitRollout(service);
            }));
        }
        for (int i = 0; i < 3; i++) {
            String pod = "m-myriad-store-" + i;
            replacements.add(Replacement.seamless("kubectl delete pod " + pod, () -> delete("store", 3, pod)));
        }
        for (int i = 0; i < 2; i++) {
            replacements.add(Replacement.seamless("kubectl delete pod m-myriad-apiserver-...",
                    () -> delete("apiserver", 2, oldest("apiserver"))));
        }
        replacements.add(Replacement.disruptive("kubectl delete pod --force m-myriad-store-0",
                () -> delete("store", 3, "m-myriad-store-0", "--force")));
        replacements.add(Replacement.disruptive("kubectl delete pod --force m-myriad-apiserver-...",
                () -> delete("apiserver", 2, oldest("apiserver"), "--force")));
        replacements.add(Replacement.seamless("kubectl delete pvc data-m-myriad-store-1", () -> {
            kubectl.run("delete", "pvc", "data-m-myriad-store-1", "--wait=false");
            delete("store", 3, "m-myriad-store-1");
        }));
        replacements
                .add(Replacement.seamless("helm upgrade --set store.javaOptions=...,apiserver.javaOptions=...", () -> {
                    upgrade().set("store.javaOptions", "-Dupgraded=true")
                            .set("apiserver.javaOptions", "-Dupgraded=true").call();
                    awaitRollout(API_SERVERS);
                    awaitRollout(STORES);
                }));
        Replacement.allUnderLoad(List.of(client(), client()), replacements);
    }

    private static UpgradeCommand upgrade() {
        return new Helm(CHART).upgrade().withName("m").withNamespace(NAMESPACE).withKubeConfig(kubeconfig)
                .reuseValues();
    }

    private static void awaitRollout(String service) {
        Await.until(service + " is replaced", PATIENCE,
                () -> kubectl.call("rollout", "status", service, "--timeout=60s").exitCode() == 0);
    }

    private static String oldest(String component) {
        return kubectl.run("get", "pods", "--selector=app.kubernetes.io/component=" + component,
                "--sort-by=.metadata.creationTimestamp", "--output=jsonpath={.items[0].metadata.name}");
    }

    /** Deletes a pod and waits until there are as many as before, all ready. */
    private static void delete(String component, int replicas, String pod, String... flags) {
        kubectl.run(Stream.concat(Stream.of("delete", "pod", pod), Stream.of(flags)).toArray(String[]::new));
        awaitReady("app.kubernetes.io/component=" + component, replicas);
    }

    private static void awaitReady(String selector, int pods) {
        Await.until("all pods with " + selector + " are ready", PATIENCE, () -> {
            String ready = kubectl.run("get", "pods", "--selector=" + selector,
                    "--output=jsonpath={range .items[*]}{.status.containerStatuses[0].ready} {end}");
            return ready.strip().equals(String.join(" ", Collections.nCopies(pods, "true")));
        });
    }

    /** Shows every failure: nothing is tried again. */
    private static KubernetesClient client() {
        return new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.fromKubeconfig(administrator.toFile()))
                .withMasterUrl("https://" + address).withRequestTimeout(20_000).withRequestRetryBackoffLimit(0)
                .build()).build();
    }
}
