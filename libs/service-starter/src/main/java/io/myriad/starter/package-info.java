/** Runs a service as a Spring Boot application, or embedded in another process. */
@NullMarked
package io.myriad.starter;

import org.jspecify.annotations.NullMarked;
