package io.myriad.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the tests of a class, or one test, against a Kubernetes cluster. Works with JUnit 5 and 6.
 *
 * <p>Tests whose attributes differ at most in {@link #manifests} share one cluster. Each test gets a new namespace,
 * which is printed if the test fails, and deleted afterwards. The system property {@code kubeconfig} points fabric8's
 * default configuration at the cluster.
 *
 * <p>Parameters, and fields that are null, receive a {@link MyriadCluster}, a {@link MyriadNamespace}, fabric8's
 * {@code KubernetesClient}, the official {@code ApiClient}, or what {@link TestNamespace} and {@link Kubeconfig} ask for.
 * Those with another framework's annotation, such as {@code @Mock}, are left alone. Clients use the test's namespace; in
 * static fields, constructors and {@code @BeforeAll} methods they use {@code default}.
 *
 * <p>With the per-class lifecycle, instance fields other than the namespace are also set in {@code @BeforeAll} and
 * {@code @AfterAll} methods. Tests that share an instance with a field for a namespace, client or kubeconfig run one at a
 * time; use parameters to run them concurrently.
 *
 * <p>In a Spring test the cluster belongs to the application context, and stops with it. The cluster and the clients are
 * primary beans, and the property {@code myriad.kubeconfig} is the path of a kubeconfig file.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(MyriadExtension.class)
public @interface MyriadTest {
    /** The number of simulated nodes; see {@link MyriadCluster.Builder#nodes}. */
    int nodes() default 0;

    /** The location of a file with node pools; see {@link MyriadCluster.Builder#nodePools}. */
    String nodePools() default "";

    /** The controllers to run; see {@link MyriadCluster.Builder#controllers}. */
    String[] controllers() default {};

    /** The locations of manifests to apply before the tests; see {@link ClusterScope#apply}. */
    String[] manifests() default {};

    /** Flags of kube-apiserver, each as {@code --name=value}. */
    String[] apiServerFlags() default {};

    /** Flags of kube-controller-manager, each as {@code --name=value}. */
    String[] controllerFlags() default {};

    /** The version of Kubernetes; see {@link MyriadCluster.Builder#kubernetesVersion}. */
    String kubernetesVersion() default "";
}
