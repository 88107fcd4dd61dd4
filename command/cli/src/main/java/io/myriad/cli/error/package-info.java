/** Errors that are shown to the user as one line, without a stack trace. */
@NullMarked
package io.myriad.cli.error;

import org.jspecify.annotations.NullMarked;
