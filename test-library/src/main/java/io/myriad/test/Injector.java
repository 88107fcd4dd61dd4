package io.myriad.test;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Provides the values of parameters and fields for one test or one class.
 *
 * @param scope the test's namespace; for a class, the cluster
 * @param cleanup runs after the test or class
 */
record Injector(MyriadCluster cluster, ClusterScope scope, Cleanup cleanup) {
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

    /** Sets the fields of an instance, or without one the static fields, until the cleanup runs. */
    void injectFields(Class<?> type, @Nullable Object instance) {
        for (Field field : ReflectionSupport.findFields(type, each -> supports(each.getType(), each),
                HierarchyTraversalMode.TOP_DOWN)) {
            if (Modifier.isStatic(field.getModifiers()) == (instance == null) && !Modifier.isFinal(field.getModifiers())
                    && ReflectionSupport.tryToReadFieldValue(field, instance).toOptional().isEmpty()) {
                set(field, instance, value(field.getType(), field));
                cleanup.add(() -> set(field, instance, null));
            }
        }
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
