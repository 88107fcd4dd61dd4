package io.myriad.test;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Provides the values of parameters and fields for one test or one class.
 *
 * @param scope the test's namespace; for a class, the cluster
 * @param cleanup runs after the test or class
 */
@SuppressWarnings("deprecation") // Before version 5.13, JUnit closes only a CloseableResource.
record Injector(MyriadCluster cluster, ClusterScope scope,
        Cleanup cleanup) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    static boolean supports(Class<?> type, AnnotatedElement target) {
        return target.isAnnotationPresent(TestNamespace.class) || target.isAnnotationPresent(Kubeconfig.class)
                || (target.getAnnotations().length == 0 && (type == MyriadCluster.class || type == MyriadNamespace.class
                        || Clients.TYPES.contains(type.getName())));
    }

    Object value(Class<?> type, AnnotatedElement target) {
        if (target.isAnnotationPresent(TestNamespace.class)) {
            require(type == String.class, target, "@TestNamespace needs the type String");
            return namespace(target).name();
        }
        if (target.isAnnotationPresent(Kubeconfig.class)) {
            require(type == String.class || type == Path.class, target, "@Kubeconfig needs the type String or Path");
            return type == String.class ? scope.kubeconfig() : scope.kubeconfigFile();
        }
        if (type == MyriadNamespace.class) {
            return namespace(target);
        }
        return type == MyriadCluster.class ? cluster : Clients.create(type, scope.kubeconfig(), cleanup);
    }

    /** Returns an injector for code that belongs to no single test, whose values last until the given cleanup runs. */
    Injector withoutNamespace(Cleanup until) {
        return new Injector(cluster, cluster, until);
    }

    /** Returns the static or the instance fields of a class that can receive a value. */
    static List<Field> fields(Class<?> type, boolean isStatic) {
        return ReflectionSupport.findFields(type, field -> supports(field.getType(), field)
                && Modifier.isStatic(field.getModifiers()) == isStatic && !Modifier.isFinal(field.getModifiers()),
                HierarchyTraversalMode.TOP_DOWN);
    }

    /** Sets a field until the cleanup runs, and returns its new value. */
    Object inject(Field field, @Nullable Object instance) {
        Object previous = get(field, instance);
        Object value = value(field.getType(), field);
        set(field, instance, value);
        cleanup.add(() -> set(field, instance, previous));
        return value;
    }

    /** JUnit calls this for contexts that end without a callback, such as that of a disabled class. */
    @Override
    public void close() {
        cleanup.run();
    }

    static @Nullable Object get(Field field, @Nullable Object instance) {
        return ReflectionSupport.tryToReadFieldValue(field, instance).toOptional().orElse(null);
    }

    private static void set(Field field, @Nullable Object instance, @Nullable Object value) {
        try {
            field.setAccessible(true);
            field.set(instance, value);
        } catch (IllegalAccessException e) {
            throw new ExtensionConfigurationException("cannot inject " + field, e);
        }
    }

    private MyriadNamespace namespace(AnnotatedElement target) {
        require(scope instanceof MyriadNamespace, target,
                "a namespace belongs to one test; use an instance field, or a parameter of a test or of @BeforeEach");
        return (MyriadNamespace) scope;
    }

    private static void require(boolean condition, AnnotatedElement target, String problem) {
        if (!condition) {
            throw new ExtensionConfigurationException("cannot inject " + target + ": " + problem);
        }
    }
}
