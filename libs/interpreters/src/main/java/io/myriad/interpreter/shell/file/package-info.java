/** The in-memory files of simulated containers. Nothing here touches the host's file system. */
@NullMarked
package io.myriad.interpreter.shell.file;

import org.jspecify.annotations.NullMarked;
