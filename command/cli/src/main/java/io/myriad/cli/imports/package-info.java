/** Runs the importer, which copies another cluster into the directory of a new one, and shows its report. */
@NullMarked
package io.myriad.cli.imports;

import org.jspecify.annotations.NullMarked;
