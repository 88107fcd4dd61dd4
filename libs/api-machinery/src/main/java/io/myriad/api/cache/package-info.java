/** Bounded in-memory caches. */
@NullMarked
package io.myriad.api.cache;

import org.jspecify.annotations.NullMarked;
