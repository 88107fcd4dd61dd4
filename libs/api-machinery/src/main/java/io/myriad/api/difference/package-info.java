/** Shows in errors what a forbidden change would have changed, as upstream's servers do. */
@NullMarked
package io.myriad.api.difference;

import org.jspecify.annotations.NullMarked;
