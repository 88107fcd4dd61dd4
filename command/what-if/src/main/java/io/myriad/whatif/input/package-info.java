/** What {@code check manifests} reads: both revisions and the target. */
@NullMarked
package io.myriad.whatif.input;

import org.jspecify.annotations.NullMarked;
