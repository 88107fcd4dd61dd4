/** Programs that the build runs to assemble and describe what is shipped. They are not shipped themselves. */
@NullMarked
package io.myriad.dist;

import org.jspecify.annotations.NullMarked;
