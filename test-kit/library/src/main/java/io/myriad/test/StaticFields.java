package io.myriad.test;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The injected static fields. Concurrent classes may inherit the same one, which is set until the last has ended. */
final class StaticFields {
    private static final Map<Field, Shared> IN_USE = new HashMap<>();

    private record Shared(Injector injector, List<Class<?>> users) {}

    private StaticFields() {}

    static synchronized void inject(Class<?> type, Injector injector) {
        for (Field field : Injector.fields(type, true)) {
            if (!IN_USE.containsKey(field) && Injector.get(field, null) == null) {
                Injector own = injector.withoutNamespace(new Cleanup());
                own.inject(field, null);
                IN_USE.put(field, new Shared(own, new ArrayList<>()));
            }
            Shared shared = IN_USE.get(field);
            if (shared != null) {
                requireSameCluster(field, shared, type, injector.cluster());
                shared.users.add(type);
                injector.cleanup().add(() -> release(field, shared, type));
            }
        }
    }

    /** A {@code @Nested} class is exempt: static fields belong to the class around it. */
    private static void requireSameCluster(Field field, Shared shared, Class<?> type, MyriadCluster cluster) {
        boolean nested = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        if (!nested && !shared.injector.cluster().equals(cluster)) {
            throw new ExtensionConfigurationException("cannot inject " + field + ": " + shared.users.get(0).getName()
                    + " uses it at the same time for another cluster; use an instance field or a parameter");
        }
    }

    private static synchronized void release(Field field, Shared shared, Class<?> type) {
        shared.users.remove(type);
        if (shared.users.isEmpty()) {
            IN_USE.remove(field);
            shared.injector.close();
        }
    }
}
