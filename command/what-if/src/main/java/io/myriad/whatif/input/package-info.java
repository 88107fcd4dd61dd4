/** What {@code check manifests} deploys, and the target that it deploys to. */
@NullMarked
package io.myriad.whatif.input;

import org.jspecify.annotations.NullMarked;
