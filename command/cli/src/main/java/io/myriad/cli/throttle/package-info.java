/** The command that limits or blocks a user of the API servers. */
@NullMarked
package io.myriad.cli.throttle;

import org.jspecify.annotations.NullMarked;
