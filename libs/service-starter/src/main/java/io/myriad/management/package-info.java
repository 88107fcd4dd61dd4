/** Runs a service as a Spring application, with health, info and metrics on a management port. */
@NullMarked
package io.myriad.management;

import org.jspecify.annotations.NullMarked;
