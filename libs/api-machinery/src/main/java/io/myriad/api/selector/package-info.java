/** Label and field selectors: parsing, matching and indexes. */
@NullMarked
package io.myriad.api.selector;

import org.jspecify.annotations.NullMarked;
