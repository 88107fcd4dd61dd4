/** Additions to Spring Boot's logging: pattern converters, Kubernetes' JSON format and rate limiting. */
@NullMarked
package io.myriad.starter.logging;

import org.jspecify.annotations.NullMarked;
