/** Label and field selectors: parsing and matching. */
@NullMarked
package io.myriad.api.selector;

import org.jspecify.annotations.NullMarked;
