/**
 * A small POSIX shell and its programs, for simulated containers. It starts no process and has no access to the host.
 */
@NullMarked
package io.myriad.interpreter.shell;

import org.jspecify.annotations.NullMarked;
