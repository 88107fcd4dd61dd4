/** Supervised operating system processes that outlive the command. */
@NullMarked
package io.myriad.cli.process;

import org.jspecify.annotations.NullMarked;
