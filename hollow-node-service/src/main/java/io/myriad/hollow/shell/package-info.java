/**
 * A small POSIX shell and its programs, for simulated containers. It starts no process and has no access to the host.
 */
@NullMarked
package io.myriad.hollow.shell;

import org.jspecify.annotations.NullMarked;
