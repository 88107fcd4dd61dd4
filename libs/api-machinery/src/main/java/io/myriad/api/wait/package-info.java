/** Waiting: delays between retries, and the order of a queue. */
@NullMarked
package io.myriad.api.wait;

import org.jspecify.annotations.NullMarked;
