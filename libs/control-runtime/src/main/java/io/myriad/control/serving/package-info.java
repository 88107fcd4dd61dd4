/** The secure port of a component: health checks for everybody, metrics for clients that the API server authorizes. */
@NullMarked
package io.myriad.control.serving;

import org.jspecify.annotations.NullMarked;
