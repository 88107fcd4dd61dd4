package io.myriad.test;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The injected fields of a test instance. With the per-class lifecycle, tests share an instance, so a test that needs
 * its own values in the fields has the instance to itself, and concurrent tests wait.
 */
final class InstanceFields {
    private static final IdentityHashMap<Object, InstanceFields> IN_USE = new IdentityHashMap<>();

    private final Object instance;
    /** The values that the fields have between tests. Written before the first test starts. */
    private final Map<Field, Object> classValues = new HashMap<>();
    private final ReentrantReadWriteLock access = new ReentrantReadWriteLock();
    /** Guarded by the lock of the class. */
    private int users;

    private InstanceFields(Object instance) {
        this.instance = instance;
    }

    /** Returns the fields of an instance, which is in use until the cleanup runs. */
    static synchronized InstanceFields of(Object instance, Cleanup cleanup) {
        InstanceFields fields = IN_USE.computeIfAbsent(instance, InstanceFields::new);
        fields.users++;
        cleanup.add(() -> release(fields));
        return fields;
    }

    private static synchronized void release(InstanceFields fields) {
        if (--fields.users == 0) {
            IN_USE.remove(fields.instance);
        }
    }

    /** Sets the fields that need no namespace, for {@code @BeforeAll} and {@code @AfterAll} methods. */
    void injectForClass(Injector injector) {
        for (Field field : outdated(injector)) {
            if (field.getType() != MyriadNamespace.class && !field.isAnnotationPresent(TestNamespace.class)) {
                classValues.put(field, injector.inject(field, instance));
            }
        }
    }

    /** Sets the fields until the end of a test. The injector's cleanup must run on the same thread. */
    void injectForTest(Injector injector) throws InterruptedException {
        Cleanup shared = injector.cleanup().child();
        hold(access.readLock(), shared);
        if (access.isWriteLockedByCurrentThread() || !outdated(injector).isEmpty()) {
            shared.run();
            refuseReentry();
            hold(access.writeLock(), injector.cleanup());
            outdated(injector).forEach(field -> injector.inject(field, instance));
        }
    }

    /** A thread of a ForkJoinPool may start a test while its current one waits for a task. */
    private void refuseReentry() {
        if (access.isWriteLockedByCurrentThread() || access.getReadHoldCount() > 0) {
            throw new ExtensionConfigurationException("another test on this thread still uses the fields of "
                    + instance.getClass().getName() + "; use parameters instead, or @Execution(SAME_THREAD)");
        }
    }

    private static void hold(Lock lock, Cleanup until) throws InterruptedException {
        lock.lockInterruptibly();
        until.add(lock::unlock);
    }

    /** Returns the fields that the test has not assigned itself, except those that already have its cluster. */
    private List<Field> outdated(Injector injector) {
        return Injector.fields(instance.getClass(), false).stream().filter(field -> {
            Object value = Injector.get(field, instance);
            return value == null || (value.equals(classValues.get(field)) && !value.equals(injector.cluster()));
        }).toList();
    }
}
