package io.myriad.test;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Starts the clusters of test classes that have a static {@code @RegisterExtension} field. JUnit initializes such a class
 * before it calls any extension, so a client created there would otherwise use the developer's own kubeconfig.
 *
 * <p>Public only because the JUnit Platform loads it as a service; not part of the API.
 */
public final class StaticExtensionListener implements TestExecutionListener {
    private static final Map<Class<?>, Throwable> FAILURES = new ConcurrentHashMap<>();

    private final Cleanup cleanup = new Cleanup();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        plan.getRoots().stream().filter(engine -> engine.getUniqueId().matches(".*junit-(jupiter|platform-suite).*"))
                .flatMap(engine -> plan.getDescendants(engine).stream()).flatMap(test -> test.getSource().stream())
                .filter(ClassSource.class::isInstance).map(source -> ((ClassSource) source).getJavaClass())
                .forEach(type -> TestClasses.annotation(type).ifPresent(test -> initialize(type, test)));
    }

    private void initialize(Class<?> type, MyriadTest test) {
        List<Field> extensions = AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class,
                field -> Modifier.isStatic(field.getModifiers()));
        if (extensions.isEmpty()) {
            return;
        }
        if (TestClasses.usesSpring(type)) {
            extensions.stream().filter(field -> holdsClient(field.getType())).findFirst()
                    .ifPresent(field -> FAILURES.put(type, new MyriadException("the extension " + field.getName()
                            + " would use your own kubeconfig, since it is created before the Spring context; make it an instance field")));
            return;
        }
        try {
            KubeconfigProperty.during(SharedClusters.acquire(test, cleanup),
                    () -> Class.forName(type.getName(), true, type.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError | RuntimeException e) {
            FAILURES.put(type, e);
        }
    }

    private static boolean holdsClient(Class<?> extension) {
        return !ReflectionSupport.findFields(extension,
                field -> field.getType().getName().matches("io\\.(fabric8\\.)?kubernetes\\.client\\..*"),
                HierarchyTraversalMode.TOP_DOWN).isEmpty();
    }

    /** Fails a class that was initialized without its cluster. A listener cannot fail tests itself. */
    static void requireInitialized(Class<?> type) {
        Throwable failure = FAILURES.get(type);
        if (failure != null) {
            throw new MyriadException(String.valueOf(failure.getMessage()), failure);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        cleanup.run();
    }
}
