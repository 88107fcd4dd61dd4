/**
 * The Maven extension that {@code ./mvnw} loads. It changes only when tests run, so another Maven runs the same tests
 * in its usual order. It may use no library but those of Maven's distribution.
 */
@NullMarked
package io.myriad.maven;

import org.jspecify.annotations.NullMarked;
