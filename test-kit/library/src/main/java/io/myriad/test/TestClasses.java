package io.myriad.test;

import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds out how a test class is configured. A {@code @Nested} class inherits from the classes around it. */
final class TestClasses {
    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    private TestClasses() {}

    static Optional<MyriadTest> annotation(Class<?> type) {
        return withEnclosing(type).flatMap(each -> AnnotationSupport.findAnnotation(each, MyriadTest.class).stream())
                .findFirst();
    }

    static boolean usesSpring(Class<?> type) {
        return withEnclosing(type)
                .flatMap(each -> AnnotationSupport.findRepeatableAnnotations(each, ExtendWith.class).stream())
                .flatMap(extensions -> Stream.of(extensions.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING_EXTENSION));
    }

    private static Stream<Class<?>> withEnclosing(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return outer == null || Modifier.isStatic(type.getModifiers())
                ? Stream.of(type)
                : Stream.concat(Stream.of(type), withEnclosing(outer));
    }
}
