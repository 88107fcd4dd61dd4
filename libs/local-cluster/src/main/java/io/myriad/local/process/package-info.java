/** Supervised operating system processes that outlive the command. */
@NullMarked
package io.myriad.local.process;

import org.jspecify.annotations.NullMarked;
