/**
 * The entry point of the {@code myriad} command and its tree of commands. Each group of commands has a package below
 * this one.
 */
@NullMarked
package io.myriad.cli;

import org.jspecify.annotations.NullMarked;
