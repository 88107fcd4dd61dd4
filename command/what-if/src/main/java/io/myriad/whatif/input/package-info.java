/** What {@code check manifests} reads: both revisions, the target, and the accepted findings. */
@NullMarked
package io.myriad.whatif.input;

import org.jspecify.annotations.NullMarked;
