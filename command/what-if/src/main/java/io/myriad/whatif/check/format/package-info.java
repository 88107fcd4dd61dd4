/** The formats of the report of {@code check manifests}. */
@NullMarked
package io.myriad.whatif.check.format;

import org.jspecify.annotations.NullMarked;
