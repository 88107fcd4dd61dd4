package io.myriad.test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

import static io.myriad.test.Fixtures.configMap;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Runs the nested classes with a launcher of its own, to see them from the outside. */
class ExtensionIT {
    private static final Set<MyriadCluster> CLUSTERS = ConcurrentHashMap.newKeySet();
    private static final int PARALLEL_TESTS = 4;

    static TestExecutionSummary run(Class<?> type) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        String parallel = "junit.jupiter.execution.parallel.";
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(type))
                .configurationParameters(Map.of(parallel + "enabled", "true", parallel + "mode.default", "concurrent",
                        parallel + "config.strategy", "fixed", parallel + "config.fixed.parallelism", "8"))
                .build(), listener);
        return listener.getSummary();
    }

    static void assertPasses(Class<?> type) {
        TestExecutionSummary summary = run(type);
        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isPositive();
    }

    @BeforeEach
    void forgetClusters() {
        CLUSTERS.clear();
    }

    @Test
    void classesAndParallelTestsShareOneCluster() {
        assertPasses(Parallel.class);
        assertPasses(StaticExtension.class);
        assertThat(CLUSTERS).hasSize(1);
        assertThat(System.getProperty("kubeconfig")).isNull();
    }

    @Test
    void printsTheNamespacesOfAFailedTest() {
        PrintStream original = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            assertThat(run(Failing.class).getTestsFailedCount()).isOne();
        } finally {
            System.setErr(original);
        }
        assertThat(printed.toString(UTF_8)).containsOnlyOnce("Failing.fails failed")
                .contains("password: (redacted)", "Warning SoldOut Shop/books: no stock", "409 create", "namespace own")
                .doesNotContain("c2VjcmV0");
    }

    @Test
    void aSpringClusterLivesAsLongAsItsContext() {
        assertPasses(Cached.class);
        MyriadCluster cluster = CLUSTERS.iterator().next();
        assertThat(cluster.requests()).isNotEmpty();

        assertPasses(Dirtying.class);
        assertThat(CLUSTERS).hasSize(1);
        assertThatThrownBy(cluster::requests).hasMessage("the cluster is closed");
    }

    @Test
    void refusesAStaticExtensionWithAClientInASpringTest() {
        assertThat(run(EarlyClient.class).getFailures()).map(failure -> failure.getException().getMessage())
                .singleElement().asString().contains("OPERATOR would use your own kubeconfig");
    }

    record OperatorExtension(KubernetesClient client) implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            throw new AssertionError("the extension must not run");
        }
    }

    static class EarlyClient extends Cached {
        @RegisterExtension
        static final OperatorExtension OPERATOR = new OperatorExtension(null);
    }

    @MyriadTest
    static class Parallel {
        private static final CyclicBarrier TOGETHER = new CyclicBarrier(PARALLEL_TESTS);

        @RepeatedTest(PARALLEL_TESTS)
        void hasItsOwnNamespace(MyriadCluster cluster, KubernetesClient client) throws Exception {
            CLUSTERS.add(cluster);
            client.resource(configMap("same")).create();
            TOGETHER.await(Fixtures.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(client.configMaps().list().getItems()).hasSize(1);
        }
    }

    @MyriadTest(manifests = "classpath:shop")
    static class StaticExtension {
        @RegisterExtension
        static final BeforeEachCallback EXTENSION = context -> {};
        static final String KUBECONFIG = System.getProperty("kubeconfig");

        @Test
        void isInitializedWithTheCluster(MyriadCluster cluster) {
            CLUSTERS.add(cluster);
            assertThat(cluster.kubeconfigFile()).hasToString(KUBECONFIG);
        }
    }

    static class Failing {
        @Test
        @MyriadTest
        void fails(KubernetesClient client) {
            client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: own}").create();
            client.resource("apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {password: c2VjcmV0}").create();
            client.resource("""
                    apiVersion: v1
                    kind: Event
                    metadata: {name: a}
                    involvedObject: {kind: Shop, name: books, namespace: %s}
                    type: Warning
                    reason: SoldOut
                    message: no stock
                    """.formatted(client.getNamespace())).create();
            client.resource(configMap("twice")).create();
            client.resource(configMap("twice")).create();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Application {}

    @SpringJUnitConfig(Application.class)
    @MyriadTest
    static class Cached {
        @Test
        void sharesTheClusterWithItsBeans(MyriadCluster cluster, KubernetesClient client,
                @Autowired KubernetesClient bean) {
            CLUSTERS.add(cluster);
            assertThat(bean.resource(client.resource(configMap("a")).create()).get()).isNotNull();
        }
    }

    @DirtiesContext
    static class Dirtying extends Cached {}
}
