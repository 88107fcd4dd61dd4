/** The command that changes the number of replicas of a running installation. */
@NullMarked
package io.myriad.cli.scale;

import org.jspecify.annotations.NullMarked;
