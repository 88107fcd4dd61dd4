/** Server-side apply: field sets, managed fields, merging, and conflicts. */
@NullMarked
package io.myriad.api.apply;

import org.jspecify.annotations.NullMarked;
