/** Regular expressions from users, in Go's syntax, with limits on compiling and matching. */
@NullMarked
package io.myriad.api.regex;

import org.jspecify.annotations.NullMarked;
