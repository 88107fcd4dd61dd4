/** The commands for bootstrap tokens, with which real nodes join a cluster. */
@NullMarked
package io.myriad.cli.token;

import org.jspecify.annotations.NullMarked;
