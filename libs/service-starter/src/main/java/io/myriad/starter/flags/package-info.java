/** Publishes the flags of a service as Spring properties, and resolves them from all property sources. */
@NullMarked
package io.myriad.starter.flags;

import org.jspecify.annotations.NullMarked;
