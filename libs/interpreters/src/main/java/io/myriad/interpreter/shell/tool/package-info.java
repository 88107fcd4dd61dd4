/**
 * The programs that work on text, numbers and files, such as {@code grep}, {@code expr} and {@code tar}. None of them
 * starts another program.
 */
@NullMarked
package io.myriad.interpreter.shell.tool;

import org.jspecify.annotations.NullMarked;
