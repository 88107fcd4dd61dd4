/** The settings and limits of a member as immutable values, and the versions that it reports. */
@NullMarked
package io.myriad.store.server.options;

import org.jspecify.annotations.NullMarked;
