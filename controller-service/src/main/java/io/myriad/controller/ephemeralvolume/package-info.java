/** Creates the claims of generic ephemeral volumes. */
@NullMarked
package io.myriad.controller.ephemeralvolume;

import org.jspecify.annotations.NullMarked;
