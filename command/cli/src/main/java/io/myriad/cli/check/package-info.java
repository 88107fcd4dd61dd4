/** The command {@code check operator}. */
@NullMarked
package io.myriad.cli.check;

import org.jspecify.annotations.NullMarked;
