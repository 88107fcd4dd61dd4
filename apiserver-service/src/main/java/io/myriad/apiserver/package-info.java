/**
 * The API server's Spring Boot application: flags, wiring and health. The packages below, except {@code properties}, do
 * not depend on Spring.
 */
@NullMarked
package io.myriad.apiserver;

import org.jspecify.annotations.NullMarked;
