/** Additions to Spring Boot's Actuator: defaults, liveness, readiness, info and masking of secrets. */
@NullMarked
package io.myriad.starter.actuator;

import org.jspecify.annotations.NullMarked;
