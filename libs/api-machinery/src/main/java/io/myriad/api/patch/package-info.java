/** JSON patch, JSON merge patch, and strategic merge patch. */
@NullMarked
package io.myriad.api.patch;

import org.jspecify.annotations.NullMarked;
