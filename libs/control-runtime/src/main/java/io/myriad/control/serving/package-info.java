/**
 * The secure port of a component: unauthenticated health checks, and metrics for clients that the API server
 * authorizes.
 */
@NullMarked
package io.myriad.control.serving;

import org.jspecify.annotations.NullMarked;
