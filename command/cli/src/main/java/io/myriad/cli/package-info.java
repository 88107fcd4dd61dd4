/** The myriad command, which manages clusters on this machine. */
@NullMarked
package io.myriad.cli;

import org.jspecify.annotations.NullMarked;
