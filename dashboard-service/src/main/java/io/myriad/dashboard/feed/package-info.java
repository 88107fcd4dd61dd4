/** What a page receives: the changes since its last update, and the details of single objects. */
@NullMarked
package io.myriad.dashboard.feed;

import org.jspecify.annotations.NullMarked;
