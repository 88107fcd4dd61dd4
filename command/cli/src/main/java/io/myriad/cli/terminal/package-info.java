/** Output for users: progress, tables and JSON. */
@NullMarked
package io.myriad.cli.terminal;

import org.jspecify.annotations.NullMarked;
