/** Scalar values of the API: quantities, timestamps, durations, names, labels, and int-or-string. */
@NullMarked
package io.myriad.api.value;

import org.jspecify.annotations.NullMarked;
