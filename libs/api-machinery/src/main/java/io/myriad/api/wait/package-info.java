/** Delays between retries. */
@NullMarked
package io.myriad.api.wait;

import org.jspecify.annotations.NullMarked;
