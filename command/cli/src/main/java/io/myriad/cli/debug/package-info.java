/** {@code debug collect}, which writes logs, metrics and thread dumps into an archive. */
@NullMarked
package io.myriad.cli.debug;

import org.jspecify.annotations.NullMarked;
