package io.myriad.test;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstances;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** The JUnit extension behind {@link MyriadTest}. It uses only what JUnit 5 and 6 have in common. */
final class MyriadExtension
        implements
            BeforeAllCallback,
            BeforeEachCallback,
            AfterTestExecutionCallback,
            AfterEachCallback,
            AfterAllCallback,
            ParameterResolver,
            InvocationInterceptor {
    private static final String REPORTED = "reported";
    private static final String STARTED = "started";

    @Override
    public void beforeAll(ExtensionContext context) {
        Injector injector = injector(context);
        StaticFields.inject(context.getRequiredTestClass(), injector);
        // Only the per-class lifecycle has instances yet. Enclosing classes are responsible for their own.
        Set<Object> own = Collections.newSetFromMap(new IdentityHashMap<>());
        own.addAll(instances(context));
        for (var outer = context.getParent(); outer.isPresent(); outer = outer.get().getParent()) {
            instances(outer.get()).forEach(own::remove);
        }
        own.forEach(instance -> InstanceFields.of(instance, injector.cleanup()).injectForClass(injector));
    }

    private static List<Object> instances(ExtensionContext context) {
        return context.getTestInstances().map(TestInstances::getAllInstances).orElse(List.of());
    }

    /** Field initializers, such as that of Java Operator SDK's extension, create clients. */
    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation,
            ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext context) throws Throwable {
        return TestClasses.annotation(context.getRequiredTestClass()).isEmpty()
                ? invocation.proceed()
                : KubeconfigProperty.during(injector(context).cluster(), invocation::proceed);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException {
        store(context).put(STARTED, true);
        Injector injector = injector(context);
        for (Object instance : instances(context)) {
            InstanceFields.of(instance, injector.cleanup()).injectForTest(injector);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return Injector.supports(parameter.getParameter().getType(), parameter.getParameter())
                && !(TestClasses.usesSpring(context.getRequiredTestClass())
                        && SpringIntegration.resolves(parameter, context));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Injector injector = injector(context);
        // A factory of @MethodSource has the context of a test method, but serves all its invocations.
        if (store(context).get(STARTED) == null && parameter.getDeclaringExecutable() instanceof Method) {
            injector = injector.withoutNamespace(injector.cleanup());
        }
        return injector.value(parameter.getParameter().getType(), parameter.getParameter());
    }

    /** Reports before {@code @AfterEach} methods and other extensions delete objects. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        reportFailure(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        reportFailure(context);
        afterAll(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Injector injector = store(context).remove(Injector.class, Injector.class);
        if (injector != null) {
            injector.close();
        }
    }

    private static void reportFailure(ExtensionContext context) {
        Injector injector = store(context).get(Injector.class, Injector.class);
        boolean failed = context.getExecutionException().filter(e -> !(e instanceof TestAbortedException)).isPresent();
        if (failed && store(context).get(REPORTED) == null && injector != null
                && injector.scope() instanceof MyriadNamespace namespace) {
            store(context).put(REPORTED, true);
            String title = context.getRequiredTestClass().getSimpleName() + "."
                    + context.getRequiredTestMethod().getName();
            try {
                System.err.print(title + " failed. " + namespace.describeWithLaterNamespaces());
            } catch (MyriadException e) {
                System.err.println(title + " failed, and its namespace cannot be read: " + e.getMessage());
            }
        }
    }

    /** Returns a store that does not inherit the values of enclosing contexts. */
    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(MyriadExtension.class, context.getUniqueId()));
    }

    private static Injector injector(ExtensionContext context) {
        Injector injector = store(context).get(Injector.class, Injector.class);
        // @DirtiesContext closes the cluster of a class between its tests.
        if (injector == null || (context.getTestMethod().isEmpty() && !injector.cluster().server.isRunning())) {
            injector = open(context, injector == null ? new Cleanup() : injector.cleanup());
            store(context).put(Injector.class, injector);
        }
        return injector;
    }

    private static Injector open(ExtensionContext context, Cleanup cleanup) {
        try {
            MyriadCluster cluster = cluster(context, cleanup);
            KubeconfigProperty.set(cluster, cleanup);
            if (context.getTestMethod().isEmpty()) {
                return new Injector(cluster, cluster, cleanup);
            }
            MyriadNamespace namespace = cluster.createNamespace(context.getRequiredTestMethod().getName());
            cleanup.add(namespace::close);
            return new Injector(cluster, namespace, cleanup);
        } catch (RuntimeException e) {
            cleanup.run();
            throw e;
        }
    }

    private static MyriadCluster cluster(ExtensionContext context, Cleanup cleanup) {
        Class<?> type = context.getRequiredTestClass();
        StaticExtensionListener.requireInitialized(type);
        Optional<MyriadTest> own = AnnotationSupport.findAnnotation(context.getElement(), MyriadTest.class);
        if (TestClasses.usesSpring(type)) {
            if (own.isPresent() && context.getTestMethod().isPresent()) {
                throw new ExtensionConfigurationException(
                        "the cluster of a Spring test belongs to its application context; move @MyriadTest to the class");
            }
            return SpringIntegration.cluster(context);
        }
        return own.isPresent()
                ? SharedClusters.acquire(own.get(), cleanup)
                : injector(enclosingClass(context)).cluster();
    }

    /** Skips the context of a parameterized test, which has no callbacks. */
    private static ExtensionContext enclosingClass(ExtensionContext context) {
        ExtensionContext parent = context.getParent().orElseThrow();
        return parent.getTestMethod().isPresent() ? enclosingClass(parent) : parent;
    }
}
