/**
 * The dashboard's application and wiring. Data flows from {@code cluster} and {@code controlplane} through {@code feed} to {@code web}.
 *
 * <p>Pods stay on the server, and the browser gets only the totals of each node. The page has no build step: it
 * consists of ES modules with JSDoc types, and uses Preact and uPlot from WebJars. Its Content-Security-Policy requires
 * Trusted Types and allows no policy, so assigning a string to {@code innerHTML} fails. After changing a record that
 * the page receives, run {@code PageTypesTest} with {@code -Dupdate=true}.
 */
@NullMarked
package io.myriad.dashboard;

import org.jspecify.annotations.NullMarked;
