/** What a command shows its user: progress, tables, JSON, and errors without a stack trace. */
@NullMarked
package io.myriad.terminal;

import org.jspecify.annotations.NullMarked;
