/** A subset of Go's {@code text/template} over JSON values, with limits on work, depth and memory. */
@NullMarked
package io.myriad.interpreter.template;

import org.jspecify.annotations.NullMarked;
