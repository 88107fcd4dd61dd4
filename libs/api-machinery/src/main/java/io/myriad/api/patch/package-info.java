/** JSON patch, JSON merge patch, strategic merge patch, and kubectl's client-side apply. */
@NullMarked
package io.myriad.api.patch;

import org.jspecify.annotations.NullMarked;
