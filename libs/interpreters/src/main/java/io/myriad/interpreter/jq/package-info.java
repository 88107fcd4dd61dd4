/** A subset of the jq query language for stage expressions, with limits on work, depth and memory. */
@NullMarked
package io.myriad.interpreter.jq;

import org.jspecify.annotations.NullMarked;
