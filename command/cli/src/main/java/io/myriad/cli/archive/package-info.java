/** ZIP files and temporary directories that only their owner can read, for snapshots and debug archives. */
@NullMarked
package io.myriad.cli.archive;

import org.jspecify.annotations.NullMarked;
