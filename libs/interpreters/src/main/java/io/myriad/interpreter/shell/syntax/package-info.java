/** The syntax of shell scripts and patterns: the parser, and the tree that it builds. */
@NullMarked
package io.myriad.interpreter.shell.syntax;

import org.jspecify.annotations.NullMarked;
