/** Computes the quota usage of an object. Enforcement and bookkeeping are elsewhere. */
@NullMarked
package io.myriad.api.quota;

import org.jspecify.annotations.NullMarked;
