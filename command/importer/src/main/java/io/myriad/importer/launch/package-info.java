/**
 * Starts the importer's process, and holds its arguments and its report. This package also runs in the command, whose
 * class path does not have the services.
 */
@NullMarked
package io.myriad.importer.launch;

import org.jspecify.annotations.NullMarked;
