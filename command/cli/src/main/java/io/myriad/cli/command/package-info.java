/** What all commands share: their interface, common flags and arguments, exit codes and cleanup. */
@NullMarked
package io.myriad.cli.command;

import org.jspecify.annotations.NullMarked;
