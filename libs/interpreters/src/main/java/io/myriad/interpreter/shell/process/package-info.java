/**
 * What a program has in a simulated container: arguments and streams, files, a real or virtual clock, signals and
 * background jobs, and placeholders for values that are not known.
 */
@NullMarked
package io.myriad.interpreter.shell.process;

import org.jspecify.annotations.NullMarked;
