/**
 * The store's Spring Boot application: flags, wiring and health. The packages below contain the store itself and,
 * except {@code properties}, do not depend on Spring.
 */
@NullMarked
package io.myriad.store;

import org.jspecify.annotations.NullMarked;
