package io.myriad.test;

import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

/** Fields that several tests share: those of the per-class lifecycle, and static ones. */
class SharedFieldsIT {
    @ParameterizedTest
    @ValueSource(classes = {PerClass.class, WithSpring.class, Enclosing.class, WithParameters.class})
    void eachTestHasItsOwnValues(Class<?> type) {
        ExtensionIT.assertPasses(type);
    }

    @ParameterizedTest
    @ValueSource(classes = {InStaticField.class, InConstructor.class, InFactory.class})
    void refusesANamespaceThatTestsWouldShare(Class<?> type) {
        String before = System.getProperty("kubeconfig");
        assertThat(ExtensionIT.run(type).getFailures()).map(failure -> failure.getException().getMessage())
                .singleElement().asString().contains("a namespace belongs to one test");
        assertThat(System.getProperty("kubeconfig")).isEqualTo(before);
    }

    @Test
    @MyriadTest
    void aStaticFieldLastsUntilItsLastClassEndsAndServesOneCluster(MyriadCluster cluster) {
        try (Injector second = new Injector(cluster, cluster, new Cleanup());
                MyriadCluster other = MyriadCluster.builder().start()) {
            try (Injector first = new Injector(cluster, cluster, new Cleanup())) {
                StaticFields.inject(Base.class, first);
                StaticFields.inject(Base.class, second);
            }
            assertThat(Base.client.namespaces().list().getItems()).isNotEmpty();
            assertThatThrownBy(() -> StaticFields.inject(Base.class, new Injector(other, other, new Cleanup())))
                    .hasMessageContaining("for another cluster");
        }
        assertThat(Base.client).isNull();
    }

    static class Base {
        static KubernetesClient client;
    }

    @MyriadTest
    @TestInstance(PER_CLASS)
    @Execution(CONCURRENT)
    static class PerClass {
        MyriadCluster cluster;
        KubernetesClient client;
        @TestNamespace
        String namespace;

        @BeforeAll
        @AfterAll
        void hasTheValuesOfTheClass(MyriadCluster own) {
            assertThat(cluster).isSameAs(own);
            assertThat(client.getNamespace()).isEqualTo("default");
            assertThat(namespace).isNull();
        }

        @RepeatedTest(3)
        void repeated(@TestNamespace String own) {
            assertUses(own);
        }

        void assertUses(String own) {
            assertThat(client.resource(Fixtures.configMap("same")).create().getMetadata().getNamespace())
                    .isEqualTo(own).isEqualTo(namespace);
        }
    }

    @SpringJUnitConfig(ExtensionIT.Application.class)
    @DirtiesContext
    static class WithSpring extends PerClass {}

    static class Enclosing extends PerClass {
        @Test
        @MyriadTest(controllers = "namespace")
        void hasAnotherCluster(MyriadCluster own) {
            assertThat(cluster).isSameAs(own);
        }

        @Nested
        @TestInstance(PER_CLASS)
        @Execution(CONCURRENT)
        class Inner {
            MyriadNamespace inner;

            @ParameterizedTest
            @ValueSource(strings = {"a", "b", "c"})
            void parameterized(String name, @TestNamespace String own) {
                assertUses(own);
                assertThat(inner.name()).as(name).isEqualTo(own);
            }
        }
    }

    @MyriadTest
    @TestInstance(PER_CLASS)
    @Execution(CONCURRENT)
    static class WithParameters {
        final CyclicBarrier together = new CyclicBarrier(2);
        MyriadCluster cluster;

        @RepeatedTest(2)
        void runsConcurrently(MyriadCluster own) throws Exception {
            together.await(Fixtures.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(cluster).isSameAs(own);
        }
    }

    @MyriadTest
    static class InStaticField {
        static MyriadNamespace namespace;

        @Test
        void isRefused() {
            throw new AssertionError(namespace);
        }
    }

    static class InConstructor extends PerClass {
        InConstructor(@TestNamespace String shared) {
            namespace = shared;
        }
    }

    @MyriadTest
    static class InFactory {
        static List<String> namespaces(@TestNamespace String shared) {
            return List.of(shared);
        }

        @ParameterizedTest
        @MethodSource("namespaces")
        void isRefused(String namespace) {
            throw new AssertionError(namespace);
        }
    }
}
