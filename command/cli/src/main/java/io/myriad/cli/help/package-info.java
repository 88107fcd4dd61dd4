/** The commands that describe {@code myriad} itself: help, manual page, shell completion and version. */
@NullMarked
package io.myriad.cli.help;

import org.jspecify.annotations.NullMarked;
